package org.quorate.ring;

import java.util.List;

/**
 * Holds each node's report on its links to the other nodes.
 *
 * @param rows one row per configured node, in ascending order of unsigned node id
 * @param findings one sentence for each pair of nodes whose link is too slow, or whose views of it differ
 */
public record LinkMatrix(List<Row> rows, List<String> findings) {
    /** Copies the lists. */
    public LinkMatrix {
        rows = List.copyOf(rows);
        findings = List.copyOf(findings);
    }

    /** Indicates whether a report from a node is available. */
    public enum Telling {
        /** The node has reported its links. */
        TELLS,
        /** The node is a ring member but sends no reports, as is the case for corosync nodes. */
        SILENT,
        /** The node is not in the ring. */
        ABSENT
    }

    /**
     * Holds the report of one node.
     *
     * @param cells its links to other nodes, sorted by node and link number; empty unless the node has reported
     */
    public record Row(int nodeId, String name, Telling telling, List<Cell> cells) {
        /** Copies the list. */
        public Row {
            cells = List.copyOf(cells);
        }
    }

    /**
     * Describes one link to one peer.
     *
     * @param nodeId id of the peer
     * @param link the link number
     * @param connected whether the peer is reachable over this link
     * @param measured whether the transport monitors the link; the remaining components are valid only if it does
     * @param used whether messages to the peer use this link
     * @param heard whether packets arrive from the peer on this link, even if the peer is unreachable
     * @param mtuBytes largest packet size known to reach the peer
     * @param roundTripNanos typical round-trip time of the recent pings in nanoseconds
     * @param jitterNanos mean deviation of the round-trip time in nanoseconds
     * @param lossShare fraction of recent pings without a reply, from 0 to 1
     */
    public record Cell(
            int nodeId,
            int link,
            boolean connected,
            boolean measured,
            boolean used,
            boolean heard,
            int mtuBytes,
            long roundTripNanos,
            long jitterNanos,
            double lossShare) {}
}
