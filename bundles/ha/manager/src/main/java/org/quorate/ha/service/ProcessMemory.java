package org.quorate.ha.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.containment.PluginCalls;
import org.quorate.node.lifecycle.NamedLocks;
import org.quorate.node.lifecycle.NodeLifecycle;

/**
 * State that survives an update of this bundle. Reservations also survive a restart of the framework. Thread safe.
 *
 * @param node separates nodes that share a JVM
 */
record ProcessMemory(NodeLifecycle lifecycle, String node) {
    private String name(String key) {
        return "ha." + node + "." + key;
    }

    void put(String key, String value) {
        lifecycle.putNote(name(key), value);
    }

    /** Removes a value and returns it. */
    Optional<String> take(String key) {
        return lifecycle.takeNote(name(key));
    }

    /** Waits until no call holds the key, and then reserves it for one call. Returns empty at the timeout. */
    Optional<Reservation> reserve(String key, Duration timeout) throws InterruptedException {
        var locks = lifecycle.locks();
        return locks.acquire(name(key), timeout) ? Optional.of(new Reservation(locks, name(key))) : Optional.empty();
    }

    /** Excludes other calls until a call into a plugin has returned, even if its caller has abandoned it. */
    static final class Reservation implements AutoCloseable {
        private final NamedLocks locks;
        private final String name;
        private final AtomicBoolean used = new AtomicBoolean();

        private Reservation(NamedLocks locks, String name) {
            this.locks = locks;
            this.name = name;
        }

        /** Wraps the call so that its return ends the reservation. It does not begin after {@link #close}. */
        <T> PluginCalls.Call<T> during(PluginCalls.Call<T> call) {
            return () -> {
                if (!used.compareAndSet(false, true)) {
                    return null;
                }
                try {
                    return call.call();
                } finally {
                    locks.release(name);
                }
            };
        }

        /** Ends the reservation if the call has not begun. */
        @Override
        public void close() {
            if (used.compareAndSet(false, true)) {
                locks.release(name);
            }
        }
    }
}
