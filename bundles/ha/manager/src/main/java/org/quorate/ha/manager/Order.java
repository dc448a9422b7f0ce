package org.quorate.ha.manager;

/**
 * The part of an {@link Assignment} that only guests have. A guest is a service with a location of its own. Release 0.1.0 ignores it.
 *
 * @param id identifies a pending order; the node that executes it reports an {@link Site.Outcome} with this number
 * @param source where the guest was when the master last looked
 * @param target where a pending order takes the guest
 * @param restart whether the next move was requested as a relocation, which stops the guest
 * @param failures failed starts since the guest last ran well, counted once per attempt on a node
 * @param stopSeconds how long the guest may take to shut down; negative for the default
 */
public record Order(Kind kind, long id, String source, String target, boolean restart, int failures, long stopSeconds) {
    /** Of a service that is no guest, or whose master does not know guests. */
    public static final Order NONE = new Order(Kind.NONE, 0, "", "", false, 0, -1);

    /** What is to be done. */
    public enum Kind {
        /** The service is no guest. */
        NONE,
        /** The guest stays where it is. */
        STAY,
        /** The same after a failed move. The next automatic move waits until the guest has run well. */
        BACK_OFF,
        /** The source moves the guest to the target. */
        MOVE,
        /** The target takes the guest from the source, which runs it no more. */
        RECOVER,
        /** The source forgets its failed starts, because no other node can try. */
        RETRY
    }

    /** Returns whether the master treats the service as a guest. */
    public boolean isOfGuest() {
        return kind != Kind.NONE;
    }

    /** Returns whether the master waits for an outcome. */
    public boolean isPending() {
        return kind == Kind.MOVE || kind == Kind.RECOVER || kind == Kind.RETRY;
    }

    /** Returns the node that executes a pending order. */
    public String actor() {
        return kind == Kind.RECOVER ? target : source;
    }

    Order at(Kind next, String node) {
        return new Order(next, 0, node, "", false, failures, -1);
    }

    Order towards(Kind next, long number, String node) {
        return new Order(next, number, source, node, restart, failures, -1);
    }

    Order withRestart(boolean next) {
        return new Order(kind, id, source, target, next, failures, stopSeconds);
    }

    Order withFailures(int count) {
        return new Order(kind, id, source, target, restart, count, stopSeconds);
    }

    Order withStopSeconds(long seconds) {
        return new Order(kind, id, source, target, restart, failures, seconds);
    }
}
