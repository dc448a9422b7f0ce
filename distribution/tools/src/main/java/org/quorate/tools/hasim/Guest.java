package org.quorate.tools.hasim;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;

/** A simulated guest or other service. The digits of {@code fa:ABCDEF} script its faults. */
final class Guest {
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

    final String id;
    final Set<String> runsOn = new TreeSet<>();

    /** The node that has the configuration; empty until the guest is added. */
    String node;

    String lock = "";
    Amount size;
    Amount used;

    private int starts;
    private int moves;

    Guest(String id, Loads.Guest initial) {
        this.id = id;
        this.node = initial.node();
        this.size = initial.size();
        this.used = initial.used();
        if (initial.running()) {
            runsOn.add(node);
        }
    }

    static boolean isGuest(String id) {
        return TYPES.contains(id.substring(0, id.indexOf(':')));
    }

    Loads.Guest load() {
        return new Loads.Guest(node, runsOn.contains(node), size, used);
    }

    /** Returns why the start failed; empty if it succeeded. */
    Optional<String> start(String on) {
        if (runsOn.contains(on)) {
            return Optional.empty();
        }
        if (isGuest(id) && !on.equals(node)) {
            return Optional.of("its configuration is on " + node);
        }
        if (!lock.isEmpty()) {
            return Optional.of("it is locked (" + lock + ")");
        }
        if (isFaulty(on) && starts++ < digit(FAILED_STARTS)) {
            return Optional.of("simulated failure");
        }
        starts = 0;
        runsOn.add(on);
        return Optional.empty();
    }

    /** Returns why the stop failed; empty if it succeeded. */
    Optional<String> stop(String on) {
        if (runsOn.contains(on) && digit(FAILED_STOPS) != 0) {
            return Optional.of("simulated failure to stop");
        }
        runsOn.remove(on);
        return Optional.empty();
    }

    /** Returns why the move failed; empty if it succeeded. Only a virtual machine moves live. */
    Optional<String> move(String target, boolean live) {
        if (!lock.isEmpty()) {
            return Optional.of("it is locked (" + lock + ")");
        }
        var failure = live && id.startsWith("vm:") ? Optional.<String>empty() : stop(node);
        if (failure.isPresent()) {
            return failure;
        }
        if (isFaulty(node) && moves++ < digit(FAILED_MOVES)) {
            return Optional.of("simulated failure");
        }
        moves = 0;
        place(target);
        return Optional.empty();
    }

    /** Moves the configuration, and the running instance with it. */
    void place(String target) {
        if (isGuest(id) ? runsOn.remove(node) : runsOn.removeIf(_ -> true)) {
            runsOn.add(target);
        }
        node = target;
    }

    /** Takes the configuration. An instance on the old node is not affected. */
    void recover(String target) {
        node = target;
        lock = STALE_LOCKS.contains(lock) ? "" : lock;
    }

    private boolean isFaulty(String on) {
        int only = digit(FAULTY_NODE);
        return only == 0 || on.replaceAll("[^0-9]", "").equals(Integer.toString(only));
    }

    private int digit(int index) {
        var digits = id.matches("fa:[0-9]+") ? id.substring("fa:".length()) : "";
        return index < digits.length() ? digits.charAt(index) - '0' : 0;
    }
}
