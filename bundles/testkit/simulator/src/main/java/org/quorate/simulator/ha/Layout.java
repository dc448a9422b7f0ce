package org.quorate.simulator.ha;

import java.util.Set;
import org.quorate.ha.control.Partition.Trait;
import org.quorate.simulator.world.Chance;

/** The quorum rules and the means of fencing of a simulated cluster. */
public enum Layout {
    /** {@code two_node} with {@code wait_for_all: 0}, and fence devices. */
    TWO_NODE,
    /** {@code two_node} with its default {@code wait_for_all}, and fence devices. */
    WAIT_FOR_ALL,
    /** Plain majority and fence devices. */
    MAJORITY,
    /** Plain majority and only watchdogs. */
    WATCHDOG,
    /** A quorum device and fence devices. */
    QDEVICE,
    /** A quorum device and only watchdogs. */
    QDEVICE_WATCHDOG,
    /** {@code auto_tie_breaker} and fence devices. */
    TIE_BREAKER,
    /** {@code last_man_standing} and fence devices. */
    LAST_MAN_STANDING;

    int drawNodes(Chance chance) {
        return switch (this) {
            case TWO_NODE, WAIT_FOR_ALL -> 2;
            case MAJORITY, WATCHDOG -> 3 + chance.below(3);
            case QDEVICE, QDEVICE_WATCHDOG, TIE_BREAKER -> chance.oneIn(3) ? 4 : 2;
            case LAST_MAN_STANDING -> 4 + chance.below(2);
        };
    }

    boolean hasWatchdogs() {
        return this == WATCHDOG || this == QDEVICE_WATCHDOG;
    }

    boolean hasQuorumDevice() {
        return this == QDEVICE || this == QDEVICE_WATCHDOG;
    }

    Set<Trait> traits() {
        return switch (this) {
            case TWO_NODE -> Set.of(Trait.TWO_NODE);
            case WAIT_FOR_ALL -> Set.of(Trait.TWO_NODE, Trait.WAIT_FOR_ALL);
            case TIE_BREAKER -> Set.of(Trait.TIE_BREAKER);
            case LAST_MAN_STANDING -> Set.of(Trait.SHRINKING);
            case MAJORITY, WATCHDOG, QDEVICE, QDEVICE_WATCHDOG -> Set.of();
        };
    }
}
