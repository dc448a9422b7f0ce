package org.quorate.ha.service;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;

/** Keeps a guest under HA until its move has ended. A move may stop the guest, and only HA starts it again. */
final class GuestRelease {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 100;

    private GuestRelease() {}

    /** Returns when a service may be removed or ignored. Waits for a start, which is the last step of a move. */
    static void await(HaFiles files, String service) throws HaRefusedException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            files.requireQuorum();
            var requests = files.requests().values(); // first, because the master deletes them after it has planned
            if (isReady(service, requests, files.plan())) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new HaRefusedException(service + " is being started; repeat the command when"
                        + " 'ha-manager status' shows it as started, or set its state to stopped first");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /**
     * Returns false while a guest is being started.
     *
     * @throws HaRefusedException if the guest is moving, or a move has been requested
     */
    static boolean isReady(String service, Collection<Request> requests, Plan plan) throws HaRefusedException {
        var assignment = plan.services().get(service);
        if (assignment == null || !assignment.order().isOfGuest()) {
            return true;
        }
        if (assignment.order().kind() == Order.Kind.MOVE) {
            throw moving(service, assignment.order().target());
        }
        for (var request : requests) {
            if (request instanceof Request.Relocate move && move.service().equals(service)) {
                throw moving(service, move.node());
            }
        }
        return assignment.state() != ServiceState.REQUEST_START
                || !assignment.problem().isEmpty();
    }

    private static HaRefusedException moving(String service, String target) {
        return new HaRefusedException(service + " is moving to " + target + " and could be left stopped;"
                + " repeat the command when 'ha-manager status' shows that the move has ended");
    }
}
