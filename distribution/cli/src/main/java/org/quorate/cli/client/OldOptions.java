package org.quorate.cli.client;

import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.config.LocalAddresses;
import org.quorate.launcher.StartException;

/**
 * Options as Proxmox VE's {@code pvecm} takes them: with one dash, with the names of corosync 2, and switches with a value. An object is
 * for one line of words.
 */
final class OldOptions {
    private static final Pattern OPTION = Pattern.compile("--?([a-z][a-z0-9_-]+)(=.*)?");
    private static final Pattern RING = Pattern.compile("ring([0-7])_addr");
    private static final Pattern NETWORK = Pattern.compile("bindnet([0-7])_addr");
    private static final String RRP_MODE = "rrp_mode";
    private static final String LINK = "--link";

    /** Of {@code mtunnel}: the next word that is no option begins a command, and the rest is its own. */
    private static final String RUN = "--run-command";

    private static final String END = "--";

    private final LocalAddresses machine;
    private final Consumer<String> warnings;
    private final List<String> renewed = new ArrayList<>();

    /** Networks by the number of the ring that was bound there. */
    private final TreeMap<String, String> networks = new TreeMap<>();

    private @Nullable String rrpMode;

    /** @param warnings take what is not what its author may think */
    OldOptions(LocalAddresses machine, Consumer<String> warnings) {
        this.machine = machine;
        this.warnings = warnings;
    }

    /**
     * The same words with the names of today. What follows {@code --} is as it was.
     *
     * @throws StartException for what cannot be had today
     */
    List<String> renewed(List<String> words) throws StartException {
        for (var word = words.listIterator(); word.hasNext(); ) {
            var text = word.next();
            var option = OPTION.matcher(text);
            if (text.equals(END) || renewed.contains(RUN) && !option.matches()) {
                renewed.addAll(text.equals(END) ? List.of(END) : List.of(END, text));
                word.forEachRemaining(renewed::add);
            } else if (option.matches()) {
                renew(option.group(1), option.group(2) == null ? "" : option.group(2), word);
            } else {
                renewed.add(text);
            }
        }
        for (var network : networks.entrySet()) {
            bind(network.getKey(), network.getValue());
        }
        if (rrpMode != null) {
            mode(rrpMode);
        }
        return renewed;
    }

    private void renew(String name, String value, ListIterator<String> word) throws StartException {
        var ring = RING.matcher(name);
        var network = NETWORK.matcher(name);
        if (Switches.has(name)) {
            if (Switches.isOn(name, value, word)) {
                renewed.add("--" + name);
            }
        } else if (network.matches()) {
            networks.put(network.group(1), value(word, value, name));
        } else if (name.equals(RRP_MODE)) {
            rrpMode = value(word, value, name);
        } else {
            renewed.add((ring.matches() ? LINK + ring.group(1) : "--" + name) + value);
            if (value.isEmpty() && word.hasNext()) {
                renewed.add(word.next()); // its value, whatever it begins with
            }
        }
    }

    private static String value(ListIterator<String> word, String own, String name) throws StartException {
        if (!own.isEmpty()) {
            return own.substring(1);
        }
        if (!word.hasNext()) {
            throw StartException.usage("pvecm: --" + name + " needs a value; see 'pvecm help'");
        }
        return word.next();
    }

    /** A ring was bound to an interface; a link has the address of its node, and whoever creates a cluster is that node. */
    private void bind(String number, String text) throws StartException {
        var link = LINK + number;
        var option = "pvecm: --bindnet" + number + "_addr " + text;
        if (!renewed.contains("create") || links().contains(link)) {
            warnings.accept(option + " is not needed any more: " + link + " is the address of the node");
            return;
        }
        var network = Network.of(text)
                .orElseThrow(() -> StartException.usage(
                        option + ": must be an address of this machine, or a network as 10.0.0.0/24"));
        var address = network.of(machine).stream()
                .findFirst()
                .orElseThrow(() ->
                        StartException.usage(option + ": this machine has no address there; give " + link + " ADDRESS"))
                .getHostAddress();
        renewed.addFirst(link + "=" + address);
        warnings.accept(option + " is taken for " + link + " " + address + ", the address of this machine there");
    }

    /** Of two rings. */
    private void mode(String mode) throws StartException {
        boolean several = links().size() > 1;
        switch (mode) {
            case "none" -> {
                if (several) {
                    throw StartException.usage("pvecm: --rrp_mode none is for one link, and there are "
                            + String.join(" and ", links()) + "; take passive or active, or leave one out");
                }
            }
            case "passive" -> {} // as without it
            case "active" -> {
                if (several) {
                    renewed.addFirst("--link_mode=active");
                } else {
                    warnings.accept("pvecm: --rrp_mode active changes nothing with one link");
                }
            }
            default ->
                throw StartException.usage("pvecm: --rrp_mode: found " + mode + ", must be none, passive or active");
        }
    }

    private List<String> links() {
        return renewed.stream()
                .takeWhile(word -> !word.equals(END))
                .filter(word -> word.matches(LINK + "[0-7](=.*)?"))
                .map(word -> word.replaceFirst("=.*", ""))
                .sorted()
                .distinct()
                .toList();
    }
}
