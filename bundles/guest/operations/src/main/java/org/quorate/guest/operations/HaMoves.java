package org.quorate.guest.operations;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.quorate.ha.HaService;
import org.quorate.ha.HighAvailability;
import org.quorate.spi.operation.OperationException;

/** Follows the moves of HA, which accepts a request long before the guest has left. */
record HaMoves(Supplier<Optional<HighAvailability>> ha) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /** Returns whether HA is moving a service, and throws {@link OperationException} if this node cannot know. */
    boolean isMoving(String service) {
        var activity = manager().activity();
        if (activity.stale()) {
            throw OperationException.conflict(
                    "this node has no quorum or is stalled; check 'ha-manager status' on another node");
        }
        return activity.moves().containsKey(service);
    }

    /** Waits until a requested move has ended, and throws {@link OperationException} if the guest has stayed. */
    void await(String service, BooleanSupplier onSource) throws InterruptedException {
        long begin = System.nanoTime();
        var earlier = problem(service);
        while (!isMoving(service) && onSource.getAsBoolean() && System.nanoTime() - begin < START_TIMEOUT.toNanos()) {
            var current = problem(service);
            if (current.isPresent() && !current.equals(earlier)) {
                break; // The move has failed between two polls.
            }
            Thread.sleep(POLL_INTERVAL);
        }
        while (isMoving(service)) {
            Thread.sleep(POLL_INTERVAL);
        }
        if (onSource.getAsBoolean()) {
            throw OperationException.conflict(
                    "HA has not moved it: " + problem(service).orElse("see 'ha-manager status'"));
        }
    }

    private Optional<String> problem(String service) {
        return manager().status().services().stream()
                .filter(found -> found.id().equals(service) && !found.problem().isEmpty())
                .map(HaService::problem)
                .findFirst();
    }

    private HighAvailability manager() {
        return ha.get().orElseThrow(() -> OperationException.unavailable("ha"));
    }
}
