package org.quorate.cli.client;

import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.operation.LinkAddresses;

/**
 * Normalizes the spellings of Proxmox VE's {@code pvecm} before picocli parses them: long options with one dash, the option names of
 * corosync 2, and flags with a value. An instance handles one command line.
 */
final class LegacyOptions {
    private static final Pattern OPTION = Pattern.compile("--?([a-z][a-z0-9_-]+)(=.*)?");
    private static final Pattern RING = Pattern.compile("ring([0-7])_addr");
    private static final Pattern NETWORK = Pattern.compile("bindnet([0-7])_addr");
    private static final String RRP_MODE = "rrp_mode";
    private static final String LINK = "--link";

    /** For {@code mtunnel}: the first non-option argument after this flag starts a command with its own arguments. */
    private static final String RUN = "--run-command";

    private static final String END = "--";

    private final LinkAddresses addresses;
    private final Consumer<String> warnings;
    private final List<String> normalized = new ArrayList<>();

    /** The {@code bindnetN_addr} values by ring number. */
    private final TreeMap<String, String> networks = new TreeMap<>();

    private @Nullable String rrpMode;
    private boolean hasRingOption;

    /** @param warnings receives a message for each option that is ignored or reinterpreted */
    LegacyOptions(LinkAddresses addresses, Consumer<String> warnings) {
        this.addresses = addresses;
        this.warnings = warnings;
    }

    /**
     * Returns the arguments in their current spelling. Arguments after {@code --} are unchanged.
     *
     * @throws StartException if an option has no current equivalent
     */
    List<String> normalized(List<String> words) throws StartException {
        for (var word = words.listIterator(); word.hasNext(); ) {
            var text = word.next();
            var option = OPTION.matcher(text);
            if (text.equals(END) || normalized.contains(RUN) && !option.matches()) {
                normalized.addAll(text.equals(END) ? List.of(END) : List.of(END, text));
                word.forEachRemaining(normalized::add);
            } else if (option.matches()) {
                normalizeOption(option.group(1), option.group(2) == null ? "" : option.group(2), word);
            } else {
                normalized.add(text);
            }
        }
        for (var network : networks.entrySet()) {
            bind(network.getKey(), network.getValue());
        }
        defaultRingZero();
        if (rrpMode != null) {
            mode(rrpMode);
        }
        return normalized;
    }

    private void normalizeOption(String name, String value, ListIterator<String> word) throws StartException {
        var ring = RING.matcher(name);
        var network = NETWORK.matcher(name);
        hasRingOption |= ring.matches() || network.matches();
        if (PvecmFlags.has(name)) {
            if (PvecmFlags.isOn(name, value, word)) {
                normalized.add("--" + name);
            }
        } else if (network.matches()) {
            networks.put(network.group(1), value(word, value, name));
        } else if (name.equals(RRP_MODE)) {
            rrpMode = value(word, value, name);
        } else {
            normalized.add((ring.matches() ? LINK + ring.group(1) : "--" + name) + value);
            if (value.isEmpty() && word.hasNext()) {
                normalized.add(word.next()); // its value, whatever it begins with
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

    /** Converts the network of a corosync 2 ring into the link address of this machine, if it creates the cluster. */
    private void bind(String number, String text) throws StartException {
        var link = LINK + number;
        var option = "pvecm: --bindnet" + number + "_addr " + text;
        if (!normalized.contains("create") || links().contains(link)) {
            warnings.accept(option + " is obsolete: " + link + " is the address of the node");
            return;
        }
        var network = Network.of(text)
                .orElseThrow(() -> StartException.usage(
                        option + ": must be an address of this machine, or a network as 10.0.0.0/24"));
        var address = network.of(addresses.machine()).stream()
                .findFirst()
                .orElseThrow(() -> StartException.usage(
                        option + ": this machine has no address in that network; give " + link + " ADDRESS"))
                .getHostAddress();
        normalized.addFirst(link + "=" + address);
        warnings.accept(option + " is interpreted as " + link + " " + address
                + ", the address of this machine in that network");
    }

    /** In corosync 2, ring 0 always exists. In contrast, {@code --link1} alone means a cluster with only that link. */
    private void defaultRingZero() {
        boolean isLocalNode = normalized.contains("create") || normalized.contains("add");
        if (hasRingOption && isLocalNode && !links().isEmpty() && !links().contains(LINK + 0)) {
            try {
                normalized.addFirst(LINK + "0=" + addresses.defaultAddress("pvecm: ring 0"));
            } catch (ProvisioningException e) {
                warnings.accept(e.getMessage() + "; continuing without link 0"); // release 0.1.0 accepted this
            }
        }
    }

    /** Converts {@code rrp_mode} into a link mode. */
    private void mode(String mode) throws StartException {
        boolean several = links().size() > 1;
        switch (mode) {
            case "none" -> {
                if (several) {
                    throw StartException.usage("pvecm: --rrp_mode none allows only one link, but found "
                            + String.join(" and ", links()) + "; use passive or active, or remove a link");
                }
            }
            case "passive" -> {} // the default
            case "active" -> {
                if (several) {
                    normalized.addFirst("--link_mode=active");
                } else {
                    warnings.accept("pvecm: --rrp_mode active has no effect with one link");
                }
            }
            default ->
                throw StartException.usage("pvecm: --rrp_mode: found " + mode + ", must be none, passive or active");
        }
    }

    private List<String> links() {
        return normalized.stream()
                .takeWhile(word -> !word.equals(END))
                .filter(word -> word.matches(LINK + "[0-7](=.*)?"))
                .map(word -> word.replaceFirst("=.*", ""))
                .sorted()
                .distinct()
                .toList();
    }
}
