package org.quorate.simulator.ha;

import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.Setting;
import org.quorate.simulator.world.Setting.Rules;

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
    /** {@code last_man_standing} with {@code wait_for_all}, and fence devices. */
    LAST_MAN_STANDING;

    private static final int TOKEN_MILLIS = 3000;
    private static final long LATENCY_NANOS = 200_000;
    private static final long WRITE_INTERVAL_NANOS = 1_500_000_000;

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

    Setting setting(int nodes) {
        var rules = switch (this) {
            case TWO_NODE, MAJORITY, WATCHDOG -> Rules.MAJORITY;
            case WAIT_FOR_ALL -> Rules.WAIT_FOR_ALL;
            case QDEVICE, QDEVICE_WATCHDOG -> Rules.QUORUM_DEVICE;
            case TIE_BREAKER -> Rules.TIE_BREAKER;
            case LAST_MAN_STANDING -> Rules.LAST_MAN_STANDING;
        };
        Set<FaultClass> twoNode =
                this == TWO_NODE || this == WAIT_FOR_ALL ? Set.of(FaultClass.TWO_NODE_SPLIT) : Set.of();
        var ids = IntStream.rangeClosed(1, nodes).boxed().toList();
        return new Setting(ids, TOKEN_MILLIS, LATENCY_NANOS, WRITE_INTERVAL_NANOS, 0, rules, twoNode);
    }
}
