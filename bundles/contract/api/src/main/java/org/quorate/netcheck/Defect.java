package org.quorate.netcheck;

/** Classifies network problems between two nodes. */
public enum Defect {
    /** No packets arrive from the peer, and its machine does not answer ping. */
    SILENT,
    /** The machine answers ping, but no packets get to or from the port. */
    PORT_BLOCKED,
    /** The machine reports that nothing is listening on the port. */
    NOBODY_LISTENS,
    /** The local machine blocks the outgoing packets. */
    REFUSED_HERE,
    /** Packets arrive in only one direction. */
    ONE_WAY,
    /** Another machine answers for the same address. */
    DUPLICATE_ADDRESS,
    /** The name resolves to an address that is not the node's. */
    WRONG_ADDRESS,
    /** The source address of packets is changed in transit. */
    TRANSLATED,
    /** Packets are lost regardless of the packet rate. */
    LOSS,
    /** Packets are lost only at a high packet rate. */
    RATE,
    /** The round-trip time is too high. */
    LATENCY,
    /** The round-trip time varies too much. */
    JITTER,
    /** Large packets are silently dropped. */
    MTU,
    /** Multicast packets do not arrive. */
    MULTICAST_BLOCKED,
    /** Multicast packets arrive at first and then stop. */
    MULTICAST_DIES,
    /** Packets arrive twice. */
    DUPLICATED,
    /** Packets arrive out of order. */
    REORDERED,
    /** An interface is a bond in a mode that is not recommended. */
    BOND
}
