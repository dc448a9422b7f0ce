package org.quorate.cli.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.config.LocalAddresses;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;

/** {@code --link0} to {@code --link7}: the addresses of a node, {@code ADDRESS} or {@code ADDRESS,priority=N}. */
final class LinkOptions {
    /** Of a cluster over knet. */
    private static final int MOST_LINKS = 8;

    private static final Pattern LINK = Pattern.compile("(?:address=)?([^,=\\s]+)(?:,priority=([0-9]{1,3}))?");
    private static final int MOST_PRIORITY = 255;

    record Link(String address, int priority) {}

    private LinkOptions() {}

    /** Their names, with those of other options. */
    static Set<String> and(String... others) {
        var names = new TreeSet<>(List.of(others));
        for (int link = 0; link < MOST_LINKS; link++) {
            names.add("--link" + link);
        }
        return names;
    }

    /** By number; if none is given, link 0 with the address that the name of this machine has. */
    static SortedMap<Integer, Link> of(String command, Arguments arguments) throws StartException {
        var links = new TreeMap<Integer, Link>();
        for (int number = 0; number < MOST_LINKS; number++) {
            var option = "--link" + number;
            var text = arguments.value(option);
            if (text.isPresent()) {
                var link = LINK.matcher(text.get());
                int priority = link.matches() && link.group(2) != null ? Integer.parseInt(link.group(2)) : 0;
                if (!link.matches() || priority > MOST_PRIORITY) {
                    throw StartException.usage(command + ": " + option + ": found " + text.get()
                            + ", must be ADDRESS or ADDRESS,priority=0 to " + MOST_PRIORITY);
                }
                links.put(number, new Link(link.group(1), priority));
            }
        }
        if (links.isEmpty()) {
            links.put(0, new Link(ownAddress(command), 0));
        }
        return links;
    }

    /**
     * The address of a link of this machine.
     *
     * @throws StartException if it is another one's
     */
    static InetAddress own(int number, Link link) throws StartException {
        try {
            var address = InetAddress.getByName(link.address());
            if (LocalAddresses.system().contains(address)) {
                return address;
            }
            throw StartException.usage("--link" + number + ": " + link.address() + " is no address of this machine");
        } catch (UnknownHostException e) {
            throw StartException.usage("--link" + number + ": " + link.address() + " does not resolve to an address");
        }
    }

    /** Up to its first dot. */
    static Optional<String> hostName() {
        try {
            return Optional.of(InetAddress.getLocalHost().getHostName().replaceFirst("\\..*", ""));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static String ownAddress(String command) throws StartException {
        try {
            var own = InetAddress.getLocalHost();
            if (!own.isLoopbackAddress()) {
                return own.getHostAddress();
            }
        } catch (UnknownHostException e) {
            // said below
        }
        throw StartException.usage(
                command + ": the name of this machine has no address that others reach; give --link0 ADDRESS");
    }
}
