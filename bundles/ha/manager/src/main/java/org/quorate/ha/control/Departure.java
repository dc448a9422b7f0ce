package org.quorate.ha.control;

/** What becomes of a node's services when its machine shuts down. */
public enum Departure {
    /** Guests are migrated to other nodes and return later. What remains is treated as by {@link #FAILOVER}. */
    MIGRATE,
    /** The services are stopped, and other nodes start them. */
    FAILOVER,
    /** The services are stopped, and wait for the node until the restart delay has passed. */
    PAUSE,
    /** As {@link #PAUSE}, but guests wait without a time limit. */
    FREEZE;

    /**
     * Applies Proxmox VE's {@code shutdown_policy}.
     *
     * @param reboot false if the machine is powered off
     */
    public static Departure of(String policy, boolean reboot) {
        return switch (policy) {
            case "migrate" -> MIGRATE;
            case "failover" -> FAILOVER;
            case "freeze" -> FREEZE;
            default -> reboot ? PAUSE : FAILOVER;
        };
    }
}
