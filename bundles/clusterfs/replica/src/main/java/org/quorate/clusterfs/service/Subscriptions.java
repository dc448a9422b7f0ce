package org.quorate.clusterfs.service;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeListener;
import org.quorate.tree.TreeWatch;

/**
 * Subscribes listeners, recorders and watches to the replica. Built-in ones are called directly. Those of plugins are called through a
 * queue, whatever they declare, so that their code never runs on the ring thread or with the replica's lock held. Thread safe.
 */
final class Subscriptions {
    private final ReplicaHost host;

    // By identity, because equals and hashCode are plugin code too.
    private final Map<TreeListener, QueuedListener> listeners = Collections.synchronizedMap(new IdentityHashMap<>());
    private final Map<TreeRecorder, QueuedRecorder> recorders = Collections.synchronizedMap(new IdentityHashMap<>());

    Subscriptions(ReplicaHost host) {
        this.host = host;
    }

    void add(TreeListener listener, boolean nonBlocking) {
        if (PluginOrigin.of(listener).builtIn()) {
            host.tell(listener, nonBlocking);
        } else {
            listeners.computeIfAbsent(listener, _ -> {
                var queued = new QueuedListener(listener);
                host.tell(queued, true);
                return queued;
            });
        }
    }

    void remove(TreeListener listener) {
        if (PluginOrigin.of(listener).builtIn()) {
            host.forget(listener);
        } else if (listeners.remove(listener) instanceof QueuedListener queued) {
            host.forget(queued);
            queued.close();
        }
    }

    void add(TreeRecorder recorder, boolean nonBlocking) {
        if (PluginOrigin.of(recorder).builtIn()) {
            host.record(recorder, nonBlocking);
        } else {
            recorders.computeIfAbsent(recorder, _ -> {
                var queued = new QueuedRecorder(recorder);
                host.record(queued, true);
                return queued;
            });
        }
    }

    void remove(TreeRecorder recorder) {
        if (PluginOrigin.of(recorder).builtIn()) {
            host.forget(recorder);
        } else if (recorders.remove(recorder) instanceof QueuedRecorder queued) {
            host.forget(queued);
            queued.close();
        }
    }

    TreeWatch watch(ClusterTree tree, String path, Runnable onChange) {
        var queued = PluginOrigin.of(onChange).builtIn() ? null : new QueuedCallback(onChange);
        var listener = new PathListener(tree, path, queued == null ? onChange : queued);
        host.tell(listener, true);
        return () -> {
            host.forget(listener);
            if (queued != null) {
                queued.close();
            }
        };
    }
}
