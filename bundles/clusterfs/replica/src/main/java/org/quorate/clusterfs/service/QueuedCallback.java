package org.quorate.clusterfs.service;

import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.containment.PluginQueue;

/** Runs the callback of a plugin's watch on a thread of its own. All changes during one call lead to one further call. */
final class QueuedCallback implements Runnable, AutoCloseable {
    private final Runnable plugin;
    private final PluginQueue queue;
    private final AtomicBoolean waiting = new AtomicBoolean();

    QueuedCallback(Runnable plugin) {
        this.plugin = plugin;
        this.queue = new PluginQueue(plugin, "ClusterTree.watch callback", 1, QueuedListener.TIMEOUT);
    }

    @Override
    public void run() {
        if (waiting.compareAndSet(false, true)) {
            queue.submit(this::call, this::call);
        }
    }

    private void call() {
        waiting.set(false);
        plugin.run();
    }

    @Override
    public void close() {
        queue.close();
    }
}
