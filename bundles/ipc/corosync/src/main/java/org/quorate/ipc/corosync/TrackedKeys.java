package org.quorate.ipc.corosync;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.KeyRefusedException;

/** The main map as clients see it, and its changes. Thread safe. */
final class TrackedKeys {
    private static final List<String> RELOAD_FLAGS =
            List.of("config.totemconfig_reload_in_progress", "config.reload_in_progress");

    /** Reads the current keys. */
    interface Source {
        NavigableMap<String, CmapValue> keys() throws KeyRefusedException;
    }

    /** Called with the lock of the map held; must not block. A key that is added or deleted has one null value. */
    interface Listener {
        void changed(String key, @Nullable CmapValue before, @Nullable CmapValue after);
    }

    private final Source source;
    private final Set<Listener> listeners = new CopyOnWriteArraySet<>();
    private final AtomicBoolean outdated = new AtomicBoolean(true);
    private final Map<String, CmapValue> reloadKeys = new HashMap<>();
    private NavigableMap<String, CmapValue> snapshot = new TreeMap<>();

    TrackedKeys(Source source) {
        this.source = source;
    }

    /** Notes that keys may have changed. Does not block. */
    void invalidate() {
        outdated.set(true);
    }

    /** Returns an immutable snapshot, after reporting the changes since the last one. */
    synchronized NavigableMap<String, CmapValue> current() {
        if (outdated.getAndSet(false)) {
            try {
                var next = source.keys();
                next.putAll(reloadKeys);
                var previous = snapshot;
                snapshot = next;
                report(previous, next);
            } catch (KeyRefusedException _) {
                invalidate(); // a bundle is being replaced; the last snapshot stays
            }
        }
        return Collections.unmodifiableNavigableMap(snapshot);
    }

    private void report(Map<String, CmapValue> previous, Map<String, CmapValue> next) {
        previous.forEach((key, before) -> {
            if (!next.containsKey(key)) {
                listeners.forEach(listener -> listener.changed(key, before, null));
            }
        });
        next.forEach((key, after) -> {
            if (!after.equals(previous.get(key))) {
                listeners.forEach(listener -> listener.changed(key, previous.get(key), after));
            }
        });
    }

    /** Reports a new configuration between corosync's reload flags. No client reads a key meanwhile. */
    synchronized void reloaded() {
        RELOAD_FLAGS.forEach(flag -> put(flag, CmapValue.u8(true)));
        invalidate();
        current();
        put("config.reload_status", new CmapValue("i32", "1"));
        RELOAD_FLAGS.forEach(flag -> put(flag, CmapValue.u8(false)));
    }

    private void put(String key, CmapValue value) {
        var before = reloadKeys.put(key, value);
        snapshot = new TreeMap<>(snapshot);
        snapshot.put(key, value);
        if (!value.equals(before)) {
            listeners.forEach(listener -> listener.changed(key, before, value));
        }
    }

    /** Reports the changes after this call. */
    synchronized void add(Listener listener) {
        current();
        listeners.add(listener);
    }

    void remove(Listener listener) {
        listeners.remove(listener);
    }
}
