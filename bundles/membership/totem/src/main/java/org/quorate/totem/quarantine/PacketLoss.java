package org.quorate.totem.quarantine;

/** A member with which this node exchanges small packets, but no large ones. */
public record PacketLoss(int member, Direction direction) {
    /** The direction in which large packets are lost, as seen from this node. */
    public enum Direction {
        /** This node receives the member's large probes, but the member does not receive those of this node. */
        OUTBOUND,
        /** The member receives this node's large probes, but this node does not receive those of the member. */
        INBOUND,
        /** They are lost in both directions, or the member does not report what it receives. */
        UNKNOWN
    }
}
