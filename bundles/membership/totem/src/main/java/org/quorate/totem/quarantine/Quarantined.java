package org.quorate.totem.quarantine;

/**
 * A node that is kept out of the ring.
 *
 * @param decidedBy the node that probes and readmits it; the node itself if it has withdrawn
 * @param probationSeconds how long it must answer probes before it is readmitted; 0 if it has withdrawn
 */
public record Quarantined(int node, Cause cause, int decidedBy, int probationSeconds) {
    /**
     * Returns whether this quarantine forbids a node to ask for the vote of a quorum device, because the deciding half may need that vote.
     * A vote that is not requested cannot make a second partition quorate.
     */
    public boolean barsFromDevice(int self) {
        return node == self && decidedBy != self && cause == Cause.LARGE_PACKETS;
    }

    /** The reason for a quarantine. The ordinals are the codes on the wire. */
    public enum Cause {
        /** It answers small probes, but no large ones. */
        LARGE_PACKETS("large packets to or from it are lost"),
        /** It answers too few probes in time. */
        SLOW("it does not keep up with the ring's traffic"),
        /** It has dropped out of the ring several times in a minute. */
        UNSTABLE("it drops out of the ring repeatedly"),
        /** It waits for its disk to store the ring sequence number. */
        DISK("its disk does not store the ring id in time");

        private final String description;

        Cause(String description) {
            this.description = description;
        }

        /** Returns a clause in which "it" is the quarantined node. */
        public String description() {
            return description;
        }
    }
}
