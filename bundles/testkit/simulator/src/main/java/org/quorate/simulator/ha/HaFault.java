package org.quorate.simulator.ha;

import org.quorate.simulator.FaultClass;

/** The faults of an HA simulation. */
public enum HaFault {
    /** A machine loses power and boots later. The operator may acknowledge that it is off. */
    POWER_LOSS,
    /** A machine shuts down in order and boots later. */
    SHUTDOWN,
    /** The network splits, and the quorum device may change sides. */
    BROKEN_LINK,
    /** A node's process is killed; its services keep running. */
    KILL,
    /** A node's process is restarted in order. */
    RESTART,
    /** Start actions on a node fail with any exit code, often after starting a part of the service. */
    FAILED_START,
    /** Stop actions on a node fail. */
    FAILED_STOP,
    /** A running service crashes. */
    SERVICE_CRASH,
    /** A fence device refuses, stays silent, acts late, or reports success without acting. */
    FENCE_DEVICE,
    /** The operator truncates {@code ha/rules.cfg}, saves it with a typo, and fixes it later. */
    RULES_TYPO,
    /** The operator relocates, stops, starts or reconfigures a service, or switches maintenance. */
    OPERATOR,
    /** The operator runs {@code pvecm expected} on a node without quorum, and acknowledges the machines that are off. */
    EXPECTED_VOTES,
    /** The operator restarts a node in local mode and removes the other nodes' directories. */
    SEPARATE,
    /**
     * All processes stop in order, one after another, and start again without a reboot. The last one returns late and behind a broken
     * link, after the operator has stopped its services by hand and acknowledged it as fenced.
     */
    STAGGERED_RESTART,
    /** The link of a machine to the quorum device fails, the heuristics prefer another machine, or the server restarts. */
    DEVICE_VOTE,
    /**
     * The cluster also has guests. The operator migrates or stops one, or disarms HA for a while. One migration in six fails. A machine
     * shuts down with any {@code shutdown_policy}.
     */
    GUESTS,
    /** See {@link FaultClass#SLOW_DISK}. */
    SLOW_DISK,
    /** See {@link FaultClass#FROZEN_DISK}. */
    FROZEN_DISK,
    /** See {@link FaultClass#PACKET_SIZE}. */
    PACKET_SIZE,
    /** See {@link FaultClass#LOW_BANDWIDTH}. */
    LOW_BANDWIDTH,
    /** See {@link FaultClass#CPU_STARVATION}. It delays the HA logic and the feeding of the watchdog, too. */
    CPU_STARVATION,
    /** For a while, a machine's watchdog is missing or cannot be opened, unless it is running. The machine may reboot first. */
    MISSING_WATCHDOG,
    /** All machines lose power at once, and boot up to minutes apart. */
    POWER_FAILURE,
    /** The cluster has a guest with {@code onboot} outside HA. The operator moves it away from a machine that is off. */
    ONBOOT_GUEST,
    /** An image of a machine's disk is taken, or the machine is restored from the last one. */
    OLD_IMAGE;

    /** Returns whether the fault leaves a node running, but too slow. */
    boolean isSickness() {
        return compareTo(SLOW_DISK) >= 0 && compareTo(CPU_STARVATION) <= 0;
    }
}
