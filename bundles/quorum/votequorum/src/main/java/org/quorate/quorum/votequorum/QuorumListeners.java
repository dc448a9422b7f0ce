package org.quorate.quorum.votequorum;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/** Notifies the quorum listeners of each vote tally. No listener receives a tally twice or after a newer one. */
final class QuorumListeners {
    private static final System.Logger LOG = System.getLogger(QuorumListeners.class.getName());

    /** A vote tally with an increasing sequence number. */
    private record Update(long number, QuorumStatus status) {}

    private static final class Subscription {
        private final QuorumListener listener;
        private long lastDelivered = -1;

        Subscription(QuorumListener listener) {
            this.listener = listener;
        }

        /**
         * Holds the lock during the callback, because the first call comes from another thread and must not arrive
         * after a later one.
         */
        synchronized void tell(Update update) {
            if (update.number() <= lastDelivered) {
                return;
            }
            lastDelivered = update.number();
            try {
                listener.quorumChanged(update.status());
            } catch (RuntimeException e) {
                LOG.log(
                        Level.ERROR,
                        "quorum: listener {0} failed: {1}; report the error to its author",
                        listener.getClass().getName(),
                        e);
            }
        }
    }

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private volatile Update update;

    QuorumListeners(QuorumStatus first) {
        update = new Update(0, first);
    }

    QuorumStatus status() {
        return update.status();
    }

    /** Publishes a tally. Always called on the same thread. */
    void tell(QuorumStatus status) {
        var next = new Update(update.number() + 1, status);
        update = next;
        subscriptions.forEach(subscription -> subscription.tell(next));
    }

    void add(QuorumListener listener) {
        var subscription = new Subscription(listener);
        subscriptions.add(subscription);
        subscription.tell(update);
    }

    void remove(QuorumListener listener) {
        subscriptions.removeIf(subscription -> subscription.listener == listener);
    }
}
