package org.quorate.events;

/**
 * Names the built-in event types and their data fields. Nodes are given by name, and durations in milliseconds. The field {@code seq} is
 * the version of the cluster file system, which orders events across nodes.
 */
public final class EventTypes {
    /** The node started. Data: {@code pid}, {@code engine}, {@code boot} (the boot id of the machine). */
    public static final String NODE_STARTED = "node.started";

    /** The node began an orderly stop. */
    public static final String NODE_STOPPING = "node.stopping";

    /** The node completed an orderly stop. Data: {@code exit_code}. */
    public static final String NODE_STOPPED = "node.stopped";

    /**
     * The previous run did not stop in order; recorded at the next start. Data: {@code rebooted}, whether the machine restarted since.
     */
    public static final String NODE_CRASHED = "node.crashed";

    /** A link to a peer failed. Data: {@code peer}, {@code link}, {@code remaining} working links to the peer. */
    public static final String LINK_DOWN = "link.down";

    /** A failed link works again. Data: {@code peer}, {@code link}, {@code duration_ms} of the outage. */
    public static final String LINK_UP = "link.up";

    /**
     * A new ring is operational; one event per ring. Data: {@code ring}, {@code members} (names separated by commas), {@code joined} and
     * {@code left} (counts).
     */
    public static final String MEMBERSHIP_CHANGED = "membership.changed";

    /** A node joined this node's ring. Data: {@code peer}. */
    public static final String MEMBER_JOINED = "member.joined";

    /** A node left the ring after announcing it. Data: {@code peer}. */
    public static final String MEMBER_LEFT = "member.left";

    /** A node dropped out of the ring unannounced. Data: {@code peer}, {@code last_view} in which it was a member. */
    public static final String MEMBER_LOST = "member.lost";

    /**
     * A node, possibly this one, is kept out of the ring. Data: {@code peer}, {@code symptom} (large-packets, slow, unstable or disk),
     * {@code probation_ms}.
     */
    public static final String MEMBER_QUARANTINED = "member.quarantined";

    /** A quarantine has ended. Data: {@code peer}, {@code duration_ms}. */
    public static final String MEMBER_RELEASED = "member.released";

    /** This node became quorate. Data: {@code votes}, {@code needed}, and after a loss {@code duration_ms} without quorum. */
    public static final String QUORUM_GAINED = "quorum.gained";

    /** This node lost quorum. Data: {@code votes}, {@code needed}. */
    public static final String QUORUM_LOST = "quorum.lost";

    /** The vote of the quorum disk, or its reason, changed. Data: {@code device}, {@code votes}. */
    public static final String QUORUM_DISK = "quorum.disk";

    /**
     * This node began to fence a node. Data: {@code target}, {@code action} (off, reboot or on), {@code member}, whether the target was
     * in the ring.
     */
    public static final String FENCE_STARTED = "fence.started";

    /**
     * Fencing succeeded. Data: {@code target}, {@code action}, {@code evidence} (power, fabric, watchdog or operator), {@code devices},
     * {@code proof} (the file system version of the proof), {@code duration_ms}.
     */
    public static final String FENCE_CONFIRMED = "fence.confirmed";

    /** Fencing was not confirmed; the reason says why. Data: {@code target}, {@code action}, {@code duration_ms}. */
    public static final String FENCE_FAILED = "fence.failed";

    /** The watchdog was started, because services run on this node. */
    public static final String WATCHDOG_ARMED = "watchdog.armed";

    /** The watchdog was stopped. */
    public static final String WATCHDOG_DISARMED = "watchdog.disarmed";

    /** This node is isolated and stops its services, because its lease has expired. */
    public static final String WATCHDOG_ISOLATED = "watchdog.isolated";

    /** The isolation has ended, and the watchdog is fed. */
    public static final String WATCHDOG_RENEWED = "watchdog.renewed";

    /** The watchdog is about to reset this machine; the reason says why. */
    public static final String WATCHDOG_RESET = "watchdog.reset";

    /** The watchdog cannot be fed, and may reset this machine; the reason says why. */
    public static final String WATCHDOG_FAILED = "watchdog.failed";

    /** This node became the HA master. */
    public static final String HA_MASTER = "ha.master";

    /**
     * The master moved a service off a fenced node. Data: {@code service}, {@code from}, {@code to}, {@code proof}, {@code seq}, and
     * {@code duration_ms} since it began to wait for fencing.
     */
    public static final String HA_RECOVERED = "ha.recovered";

    /** The master moved a service for another reason. Data: {@code service}, {@code from}, {@code to}, {@code seq}. */
    public static final String HA_MOVED = "ha.moved";

    /** The master put a service into the error state. Data: {@code service}. */
    public static final String HA_ERROR = "ha.error";

    /** A service was started on this node. Data: {@code service}, {@code seq}, {@code duration_ms}. */
    public static final String SERVICE_STARTED = "service.started";

    /** A service was stopped on this node. Data: {@code service}, {@code seq}, {@code duration_ms}. */
    public static final String SERVICE_STOPPED = "service.stopped";

    /**
     * An operation on a service failed on this node. Data: {@code service}, {@code operation} (start, stop or monitor), {@code seq},
     * {@code duration_ms}.
     */
    public static final String SERVICE_FAILED = "service.failed";

    /** This node applied a new {@code corosync.conf}. Data: {@code version}. */
    public static final String CONFIG_APPLIED = "config.applied";

    /** This node did not apply a {@code corosync.conf}, or a part of it; the reason says why. */
    public static final String CONFIG_REFUSED = "config.refused";

    /** This node runs a {@code corosync.conf} that awaits confirmation. Data: {@code version}. */
    public static final String CONFIG_TRIAL = "config.trial";

    /** That configuration was confirmed. Data: {@code version}. */
    public static final String CONFIG_CONFIRMED = "config.confirmed";

    /** That configuration was discarded. Data: {@code version}. */
    public static final String CONFIG_REVERTED = "config.reverted";

    /** A configuration file of the cluster changed. Data: {@code path}, and {@code version} for {@code corosync.conf}. */
    public static final String CONFIG_COMMITTED = "config.committed";

    /** The store of the cluster file system failed; the reason says why. */
    public static final String STORE_FAILED = "store.failed";

    /** The store works again. Data: {@code duration_ms} of the failure. */
    public static final String STORE_RECOVERED = "store.recovered";

    /**
     * A plugin was installed, replaced or removed on this node. Data: {@code plugin}, {@code from} and {@code to} (versions; empty for
     * none), {@code duration_ms}.
     */
    public static final String PLUGIN_SWAPPED = "plugin.swapped";

    /** The health gate tests a plugin with an {@link EventListener}, which must return from this event. */
    public static final String PLUGIN_TESTING = "plugin.testing";

    /** A change of a plugin failed on this node; the reason says why. Data: {@code plugin}, {@code duration_ms}. */
    public static final String PLUGIN_FAILED = "plugin.failed";

    /** Events were lost, because the disk was full or too slow. Data: {@code count}. */
    public static final String EVENTS_DROPPED = "events.dropped";

    /** The event log was stopped while the node continued to run. */
    public static final String EVENTS_PAUSED = "events.paused";

    /** The data field that holds a duration in milliseconds. */
    public static final String DURATION = "duration_ms";

    private EventTypes() {}
}
