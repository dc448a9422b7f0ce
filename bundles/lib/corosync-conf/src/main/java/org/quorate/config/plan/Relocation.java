package org.quorate.config.plan;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Map;
import java.util.SortedMap;

/** How nodes get to other addresses. */
public enum Relocation {
    /** In their turn, as between any two of them a link stays or comes. */
    BY_LINKS,

    /** All together, by a second session: all addresses are others, so that nothing comes to both. */
    BY_SESSION,

    /** At their next start: some keep an address, and others have no link meanwhile. */
    BY_RESTART;

    /** A node that is there before and after, with its addresses by link. */
    private record Staying(SortedMap<Integer, InetSocketAddress> before, SortedMap<Integer, InetSocketAddress> after) {
        boolean moves(int link) {
            var old = before.get(link);
            return old != null && !old.equals(after.get(link));
        }

        boolean keepsOne() {
            return before.keySet().stream().anyMatch(link -> after.containsKey(link) && !moves(link));
        }
    }

    /**
     * The way from some addresses to others.
     *
     * @param before by node, then by link; who is not in both comes or goes, and does not move
     */
    public static Relocation of(
            Map<Integer, SortedMap<Integer, InetSocketAddress>> before,
            Map<Integer, SortedMap<Integer, InetSocketAddress>> after) {
        var nodes = new ArrayList<Staying>();
        before.forEach((node, addresses) -> {
            var next = after.get(node);
            if (next != null) {
                nodes.add(new Staying(addresses, next));
            }
        });
        boolean parted = false;
        for (int i = 0; i < nodes.size(); i++) {
            for (var other : nodes.subList(i + 1, nodes.size())) {
                parted |= part(nodes.get(i), other);
            }
        }
        return !parted ? BY_LINKS : nodes.stream().anyMatch(Staying::keepsOne) ? BY_RESTART : BY_SESSION;
    }

    private static boolean part(Staying node, Staying other) {
        var links = node.after().keySet().stream()
                .filter(other.after()::containsKey)
                .toList();
        return !links.isEmpty() && links.stream().allMatch(link -> node.moves(link) || other.moves(link));
    }
}
