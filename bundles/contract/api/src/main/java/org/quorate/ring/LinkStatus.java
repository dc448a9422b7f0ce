package org.quorate.ring;

import java.util.Optional;

/**
 * Describes one link to one node.
 *
 * @param link the link number, 0 to 7
 * @param nodeId id of the node at the other end
 * @param address address of that node on this link, as text
 * @param connected whether the node is reachable over this link; for the local node, whether its address on this link
 *     is bound
 * @param quality the measurements of the transport; empty if the transport does not monitor its links
 */
public record LinkStatus(int link, int nodeId, String address, boolean connected, Optional<LinkQuality> quality) {
    /** Creates the status of an unmonitored link. */
    public LinkStatus(int link, int nodeId, String address, boolean connected) {
        this(link, nodeId, address, connected, Optional.empty());
    }
}
