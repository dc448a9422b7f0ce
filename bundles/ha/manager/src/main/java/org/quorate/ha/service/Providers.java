package org.quorate.ha.service;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.quorate.node.demand.NodeStart;

/**
 * The plugins of one extension point, by type. Thread safe.
 *
 * @param <T> what is kept for each plugin
 */
final class Providers<T> {
    /** Bundles start one after another, and are absent for a moment when they are updated. */
    private static final long MAX_ABSENT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String typeProperty;

    // Guarded by this. Keyed by identity, because hashCode and equals are plugin code.

    private final Map<Object, Registration<T>> registrations = new IdentityHashMap<>();
    private final Map<String, Long> missingSinceNanos = new HashMap<>();
    private long changes;
    private boolean closed;

    private record Registration<T>(T value, String type, int ranking, long order) {}

    Providers(String typeProperty) {
        this.typeProperty = typeProperty;
    }

    synchronized void add(Object service, T value, Map<String, ?> properties) {
        int ranking = properties.get("service.ranking") instanceof Integer number ? number : 0;
        var type = String.valueOf(properties.get(typeProperty));
        registrations.put(service, new Registration<>(value, type, ranking, ++changes));
        missingSinceNanos.remove(type);
        notifyAll();
    }

    synchronized void remove(Object service) {
        registrations.remove(service);
        changes++;
    }

    /** Ends all waiting for plugins. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Returns a number that changes whenever a plugin is added or removed. */
    synchronized long changes() {
        return changes;
    }

    synchronized SortedSet<String> types() {
        var types = new TreeSet<String>();
        registrations.values().forEach(registration -> types.add(registration.type()));
        return types;
    }

    /** Returns the plugin with the highest ranking; of equal ones, the newest. */
    synchronized Optional<T> of(String type) {
        return registrations.values().stream()
                .filter(registration -> registration.type().equals(type))
                .max(Comparator.<Registration<T>>comparingInt(Registration::ranking)
                        .thenComparingLong(Registration::order))
                .map(Registration::value);
    }

    /** Returns whether the type has no plugin, but one may appear soon. */
    synchronized boolean isAwaited(String type) {
        return remainingWait(type).isPositive();
    }

    private Duration remainingWait(String type) {
        if (closed || of(type).isPresent()) {
            return Duration.ZERO;
        }
        long now = System.nanoTime();
        if (NodeStart.awaitsPlugins()) {
            missingSinceNanos.put(type, now);
        }
        return Duration.ofNanos(missingSinceNanos.computeIfAbsent(type, _ -> now) + MAX_ABSENT_NANOS - now);
    }

    /** Does the same as {@link #of}, after waiting for as long as the type {@link #isAwaited}. */
    synchronized Optional<T> await(String type) throws InterruptedException {
        for (var left = remainingWait(type); left.isPositive(); left = remainingWait(type)) {
            TimeUnit.NANOSECONDS.timedWait(this, left.toNanos());
        }
        return of(type);
    }
}
