package org.quorate.config.cmap;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.SharedConfiguration;
import org.quorate.quorum.Quorum;
import org.quorate.ring.ClusterRing;

/** The configuration and state of this node as keys, and the keys that programs have added. A thread-safe service. */
@Component(service = KeyMap.class)
public final class KeyMap {
    private final KeyChanges changes = new KeyChanges(this);
    private final ClearedCounters cleared = new ClearedCounters();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterRing ring;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Quorum quorum;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ActiveConfiguration configuration;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable SharedConfiguration shared;

    /** Creates a map without added keys. */
    @Activate
    public KeyMap() {}

    /** Returns a snapshot of the main map. */
    public NavigableMap<String, CmapValue> keys() throws KeyRefusedException {
        var active = required(configuration, "configuration");
        var keys = new TreeMap<>(ConfigurationKeys.of(active.cluster()));
        keys.putAll(RuntimeKeys.of(
                active.cluster(), active.members(), required(ring, "ring").status(), quorum().status()));
        keys.putAll(changes.others());
        return keys;
    }

    /** Returns the keys that programs have added. They last until the node stops. */
    public Map<String, CmapValue> added() {
        return Collections.unmodifiableMap(changes.others());
    }

    /** Returns a snapshot of the map {@code stats}. */
    public NavigableMap<String, CmapValue> statistics() throws KeyRefusedException {
        return new TreeMap<>(
                cleared.since(StatisticsKeys.of(required(ring, "ring").status())));
    }

    /** Resets the counters of {@code totem}, {@code knet} or {@code all}. */
    public void clearStatistics(String part) throws KeyRefusedException {
        cleared.clear(part, StatisticsKeys.of(required(ring, "ring").status()));
    }

    /** Sets a key, and returns a line for the operator if that has changed {@code corosync.conf}. */
    public String set(String key, CmapValue value) throws KeyRefusedException, InterruptedException {
        var report = changes.set(key, value);
        listeners.forEach(Runnable::run);
        return report;
    }

    /** Deletes a key of the main map, and returns a line for the operator if that has changed {@code corosync.conf}. */
    public String delete(String key) throws KeyRefusedException, InterruptedException {
        if (!added().containsKey(key) && !keys().containsKey(key)) {
            throw new KeyRefusedException("CS_ERR_NOT_EXIST", "");
        }
        var report = changes.delete(key);
        listeners.forEach(Runnable::run);
        return report;
    }

    /** Runs the listener after each {@link #set} and {@link #delete}, and returns the action that ends that. */
    public Runnable watch(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    Quorum quorum() throws KeyRefusedException {
        return required(quorum, "quorum");
    }

    SharedConfiguration sharedConfiguration() throws KeyRefusedException {
        return required(shared, "cluster file system");
    }

    private static <T> T required(@Nullable T service, String name) throws KeyRefusedException {
        if (service == null) {
            throw new KeyRefusedException(
                    KeyRefusedException.UNAVAILABLE,
                    "the " + name
                            + " service is not available on this node; check 'quorate bundle list' and the node's log");
        }
        return service;
    }
}
