package org.quorate.quorum.votequorum;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginQueue;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

/** Notifies the quorum listeners of each vote tally. No listener receives a tally twice or after a newer one. Built-in
 * listeners run on the publishing thread; each listener of a plugin runs on a thread of its own.
 */
final class QuorumListeners {
    private static final System.Logger LOG = System.getLogger(QuorumListeners.class.getName());

    /** How long a call into a plugin may take before it is reported. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A plugin that is further behind receives only the newest tally. */
    private static final int MAX_WAITING = 1000;

    /** A vote tally with an increasing sequence number. */
    private record Update(long number, QuorumStatus status) {}

    private static final class Subscription {
        private final QuorumListener listener;
        private final @Nullable PluginQueue queue;
        private long lastDelivered = -1;

        Subscription(QuorumListener listener) {
            this.listener = listener;
            this.queue = PluginOrigin.of(listener).builtIn()
                    ? null
                    : new PluginQueue(listener, "QuorumListener.quorumChanged", MAX_WAITING, TIMEOUT);
        }

        void close() {
            if (queue != null) {
                queue.close();
            }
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
            call(() -> listener.quorumChanged(update.status()), update);
        }

        synchronized void call(Runnable call, Update latest) {
            if (queue != null) {
                queue.submit(call::run, () -> listener.quorumChanged(latest.status()));
                return;
            }
            try {
                call.run();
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

    /** Announces that the device has not decided in the next tally. Called on the same thread. */
    void deviceUndecided() {
        subscriptions.forEach(each -> each.call(each.listener::deviceUndecided, update));
    }

    /** Announces a ring that has no tally yet. Called on the same thread. */
    void forming(RingId ring, List<Integer> members) {
        subscriptions.forEach(each -> each.call(() -> each.listener.ringForming(ring, members), update));
    }

    void add(QuorumListener listener) {
        subscribe(listener).tell(update);
    }

    /** Adds a listener that receives this tally first. For a provider that publishes none. */
    void add(QuorumListener listener, QuorumStatus only) {
        subscribe(listener).tell(new Update(0, only));
    }

    private Subscription subscribe(QuorumListener listener) {
        var subscription = new Subscription(listener);
        subscriptions.add(subscription);
        return subscription;
    }

    void remove(QuorumListener listener) {
        for (var subscription : subscriptions) {
            if (subscription.listener == listener) {
                subscriptions.remove(subscription);
                subscription.close();
            }
        }
    }
}
