package org.quorate.ha.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.containment.PluginCalls;

/**
 * State that survives an update of this bundle and ends with the process. It is kept in system properties, as text, so that it retains no
 * class loader. Thread safe.
 *
 * @param node separates nodes that share a JVM
 */
record ProcessMemory(String node) {
    private static final long POLL_MILLIS = 20;

    private String property(String key) {
        return "quorate.ha.state." + node + "." + key;
    }

    void put(String key, String value) {
        System.setProperty(property(key), value);
    }

    /** Removes a value and returns it. */
    Optional<String> take(String key) {
        return Optional.ofNullable(System.clearProperty(property(key)));
    }

    /** Waits until no call holds the key, and then reserves it for one call. Returns empty at the timeout. */
    Optional<Reservation> reserve(String key, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (System.getProperties().putIfAbsent(property(key), "busy") != null) {
            if (System.nanoTime() - deadline >= 0) {
                return Optional.empty();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return Optional.of(new Reservation(property(key)));
    }

    /** Excludes other calls until a call into a plugin has returned, even if its caller has abandoned it. */
    static final class Reservation implements AutoCloseable {
        private final String property;
        private final AtomicBoolean used = new AtomicBoolean();

        private Reservation(String property) {
            this.property = property;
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
                    System.clearProperty(property);
                }
            };
        }

        /** Ends the reservation if the call has not begun. */
        @Override
        public void close() {
            if (used.compareAndSet(false, true)) {
                System.clearProperty(property);
            }
        }
    }
}
