package org.quorate.transport.session;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.link.LinkSettings;

/**
 * The sockets of all links of a session. A link whose address is not configured on the host has none, and gets them when the address
 * appears. Used by the session's thread, except for {@link #problems}.
 */
final class LinkSockets {
    private static final System.Logger LOG = System.getLogger(LinkSockets.class.getName());

    private final String transport;
    private final Opener opener;
    private final Predicate<InetAddress> missing;
    private final @Nullable Wire[] wires = new @Nullable Wire[LinkSettings.MOST_LINKS];
    private final Map<Integer, String> problems = new ConcurrentHashMap<>();
    private Map<Integer, InetSocketAddress> addresses = Map.of();

    /** Opens the sockets of one link. */
    @FunctionalInterface
    interface Opener {
        Wire open(int link, InetSocketAddress address) throws IOException;
    }

    LinkSockets(String transport, Opener opener, Predicate<InetAddress> missing) {
        this.transport = transport;
        this.opener = opener;
        this.missing = missing;
    }

    /** Returns the sockets of a link, or null while it has none. */
    @Nullable
    Wire of(int link) {
        return wires[link];
    }

    /** Returns why links have no sockets, by link number. */
    Map<Integer, String> problems() {
        return Map.copyOf(problems);
    }

    /**
     * Opens the first set of addresses.
     *
     * @throws IOException as {@link #use}, and if no address exists: a node without any link must not form a ring of its own
     */
    void open(Map<Integer, InetSocketAddress> first) throws IOException {
        if (first.values().stream().map(InetSocketAddress::getAddress).allMatch(missing)) {
            throw new IOException(first.entrySet().stream()
                    .map(link -> HostAddresses.problem(link.getKey(), link.getValue()))
                    .collect(Collectors.joining("\n")));
        }
        use(first);
    }

    /**
     * Switches to other addresses. Links whose address is unchanged keep their sockets.
     *
     * @return the sockets that are no longer needed; the caller closes them
     * @throws IOException if a new address exists but cannot be bound; nothing is changed then
     */
    List<Wire> use(Map<Integer, InetSocketAddress> next) throws IOException {
        var opened = openNew(next);
        var before = addresses;
        var unused = new ArrayList<Wire>();
        addresses = Map.copyOf(next);
        for (int link = 0; link < wires.length; link++) {
            var address = next.get(link);
            if (Objects.equals(address, before.get(link))) {
                continue;
            }
            Optional.ofNullable(wires[link]).ifPresent(unused::add);
            wires[link] = opened.get(link);
            problems.remove(link);
            if (address != null && wires[link] == null) {
                down(link, HostAddresses.problem(link, address));
            }
        }
        return unused;
    }

    private Map<Integer, Wire> openNew(Map<Integer, InetSocketAddress> next) throws IOException {
        var opened = new TreeMap<Integer, Wire>();
        try {
            for (var link : next.entrySet()) {
                var address = link.getValue();
                if (!address.equals(addresses.get(link.getKey())) && !missing.test(address.getAddress())) {
                    opened.put(link.getKey(), opener.open(link.getKey(), address));
                }
            }
            return opened;
        } catch (IOException e) {
            opened.values().forEach(Wire::close);
            throw e;
        }
    }

    /** Binds addresses that have appeared, and closes the sockets of those that are gone. */
    void poll() {
        addresses.forEach((link, address) -> {
            var wire = wires[link];
            if (missing.test(address.getAddress())) {
                wires[link] = null;
                down(link, HostAddresses.problem(link, address));
                if (wire != null) {
                    wire.close(); // its multicast membership would not survive a new interface
                }
            } else if (wire == null) {
                retry(link, address);
            }
        });
    }

    private void retry(int link, InetSocketAddress address) {
        try {
            wires[link] = opener.open(link, address);
            problems.remove(link);
            LOG.log(
                    Level.INFO,
                    "{0}: link {1}: address {2} is now bound",
                    transport,
                    link,
                    address.getAddress().getHostAddress());
        } catch (IOException e) {
            down(link, String.valueOf(e.getMessage()));
        }
    }

    private void down(int link, String problem) {
        if (!problem.equals(problems.put(link, problem))) {
            LOG.log(Level.WARNING, "{0}: {1}; the link is down until it can be bound", transport, problem);
        }
    }
}
