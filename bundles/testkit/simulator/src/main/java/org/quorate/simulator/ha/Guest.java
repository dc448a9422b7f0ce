package org.quorate.simulator.ha;

import java.util.Optional;
import java.util.Set;
import org.quorate.ha.manager.Loads.Amount;

/** The load and the lock of a guest or other service. The digits of {@code fa:ABCDEF} script its faults. */
public final class Guest {
    /** The types that have a configuration on one node. */
    static final Set<String> TYPES = Set.of("vm", "ct", "fa");

    /** The locks of operations that end with their node. */
    private static final Set<String> STALE_LOCKS = Set.of(
            "backup",
            "mounted",
            "migrate",
            "clone",
            "rollback",
            "snapshot",
            "snapshot-delete",
            "suspending",
            "suspended");

    private static final int FAILED_STARTS = 1;
    private static final int FAILED_MOVES = 2;
    private static final int FAILED_STOPS = 3;
    private static final int FAULTY_NODE = 5;

    public final String id;

    public String lock = "";
    public Amount size;
    public Amount used;

    private int starts;
    private int moves;

    /** Creates a service with its configured size and its usage while it runs. */
    public Guest(String id, Amount size, Amount used) {
        this.id = id;
        this.size = size;
        this.used = used;
    }

    /** Returns whether a service has a configuration on one node. */
    public static boolean isGuest(String id) {
        return TYPES.contains(id.substring(0, id.indexOf(':')));
    }

    /** Counts an attempt to start, and returns why it fails. */
    Optional<String> startFailure(Machine on) {
        if (!lock.isEmpty()) {
            return Optional.of("it is locked (" + lock + ")");
        }
        if (isFaulty(on) && starts++ < digit(FAILED_STARTS)) {
            return Optional.of("simulated failure");
        }
        starts = 0;
        return Optional.empty();
    }

    /** Returns why the stop failed; empty if it succeeded. */
    Optional<String> stop(Machine on) {
        if (on.runs(id) && digit(FAILED_STOPS) != 0) {
            return Optional.of("simulated failure to stop");
        }
        on.services.remove(id);
        return Optional.empty();
    }

    /** Stops the guest unless it is a virtual machine that moves live. Returns why it cannot move. */
    Optional<String> prepareMove(Machine source, boolean live) {
        if (!lock.isEmpty()) {
            return Optional.of("it is locked (" + lock + ")");
        }
        var failure = live && id.startsWith("vm:") ? Optional.<String>empty() : stop(source);
        if (failure.isPresent()) {
            return failure;
        }
        if (isFaulty(source) && moves++ < digit(FAILED_MOVES)) {
            return Optional.of("simulated failure");
        }
        moves = 0;
        return Optional.empty();
    }

    void clearStaleLock() {
        lock = STALE_LOCKS.contains(lock) ? "" : lock;
    }

    private boolean isFaulty(Machine on) {
        int only = digit(FAULTY_NODE);
        return only == 0 || on.name.replaceAll("[^0-9]", "").equals(Integer.toString(only));
    }

    private int digit(int index) {
        var digits = id.matches("fa:[0-9]+") ? id.substring("fa:".length()) : "";
        return index < digits.length() ? digits.charAt(index) - '0' : 0;
    }
}
