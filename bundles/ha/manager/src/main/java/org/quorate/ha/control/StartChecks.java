package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.ha.manager.Readiness;
import org.quorate.spi.ha.MovableRuntime.StartObstacle;

/** Checks in the background whether this node has what its guests need to start, and keeps the results. Thread safe. */
final class StartChecks {
    private static final long RETRY_NANOS = Duration.ofSeconds(3).toNanos();

    /** Storage that is merely late should not move its guests. */
    private static final long MOVE_AFTER_NANOS = Duration.ofSeconds(60).toNanos();

    /** Why this node needs the result. */
    enum Purpose {
        /** It is to start the guest. */
        START,
        /** It is to receive the guest. */
        RECEIVE,
        /** The guest waits on another node, and the master looks for a better one. */
        OFFER
    }

    private static final class Check {
        Purpose purpose = Purpose.RECEIVE;
        Optional<StartObstacle> obstacle = Optional.empty();
        boolean known;
        boolean running;
        boolean calling;
        long sinceNanos;
        long endedNanos;

        boolean isReady() {
            return known && obstacle.isEmpty();
        }
    }

    private final Ports ports;
    private final Map<String, Check> checks = new TreeMap<>();

    StartChecks(Ports ports) {
        this.ports = ports;
    }

    /** Returns whether the guest has passed its check. Begins a check if one is due. */
    synchronized boolean passes(String id, Purpose purpose) {
        var check = checks.get(id);
        if (check == null || check.purpose != purpose && check.isReady()) {
            check = new Check();
            check.sinceNanos = ports.host().nanos();
            checks.put(id, check);
        } else if (check.purpose != purpose) {
            check.sinceNanos = ports.host().nanos();
        }
        check.purpose = purpose;
        boolean repeats = !check.isReady() || purpose == Purpose.OFFER;
        if (!check.running && (!check.known || repeats && ports.host().nanos() - check.endedNanos >= RETRY_NANOS)) {
            begin(id, check);
        }
        return check.isReady();
    }

    /** Keeps checking a guest of another node while this one has an obstacle, so that the master does not send it here. */
    synchronized void follow(String id) {
        var check = checks.get(id);
        if (check != null && (check.obstacle.isEmpty() || passes(id, Purpose.RECEIVE))) {
            forget(id);
        }
    }

    /** Discards the result, so that the next start is checked again. */
    synchronized void forget(String id) {
        checks.remove(id);
    }

    /** Begins the time again for which a guest waits on this node before it should move. */
    synchronized void restartWait(String id) {
        var check = checks.get(id);
        if (check != null) {
            check.sinceNanos = ports.host().nanos();
        }
    }

    /** Forgets the services that no longer exist. */
    synchronized void retain(Set<String> services) {
        checks.keySet().retainAll(services);
    }

    /** Returns the results that other nodes need. */
    synchronized Map<String, Readiness> results() {
        var results = new TreeMap<String, Readiness>();
        checks.forEach((id, check) -> {
            boolean overdue =
                    check.purpose == Purpose.START && ports.host().nanos() - check.sinceNanos >= MOVE_AFTER_NANOS;
            check.obstacle.ifPresent(each -> results.put(id, new Readiness(each.reason(), overdue && each.movable())));
            if (check.isReady() && check.purpose == Purpose.OFFER) {
                results.put(id, Readiness.READY);
            }
        });
        return results;
    }

    private void begin(String id, Check check) {
        check.running = true;
        check.calling = true;
        ports.agents().guests().checkStart(id, obstacle -> ended(id, check, obstacle));
        check.calling = false;
    }

    private synchronized void ended(String id, Check check, Optional<StartObstacle> obstacle) {
        if (obstacle.isPresent() && !obstacle.equals(check.obstacle)) {
            ports.host()
                    .log(
                            Level.WARNING,
                            id + " cannot start here yet: " + obstacle.get().reason());
        }
        // A result that arrives within passes() needs no further poll.
        boolean wakes = !check.calling && (!check.known || !obstacle.equals(check.obstacle));
        check.obstacle = obstacle;
        check.known = true;
        check.running = false;
        check.endedNanos = ports.host().nanos();
        if (wakes) {
            ports.host().wake();
        }
    }
}
