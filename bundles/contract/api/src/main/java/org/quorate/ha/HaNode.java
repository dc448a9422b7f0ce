package org.quorate.ha;

/**
 * A node, as the master sees it.
 *
 * @param fencing what lets others have its services when it dies
 */
public record HaNode(String name, State state, Fencing fencing) {
    /** What makes certain that a node runs nothing. */
    public enum Fencing {
        /** {@code ha/fence.cfg} has a device for it. */
        DEVICE,
        /** Its own watchdog, which runs while it has services. */
        WATCHDOG,
        /** Nothing: somebody has to say that it is off. */
        NONE
    }

    /** What can be expected of it, in the words of Proxmox VE's {@code ha-manager}. */
    public enum State {
        /** It can run services. */
        ONLINE,
        /** Services are taken from it. */
        MAINTENANCE,
        /** It is out of reach, or does not take part. */
        UNKNOWN,
        /** It is out of reach with services, and to be fenced. */
        FENCE
    }
}
