package org.quorate.clusterfs.service;

import java.time.Duration;
import org.quorate.containment.PluginQueue;
import org.quorate.tree.TreeListener;

/** Passes changes to a plugin's listener on a thread of its own. A listener that falls too far behind receives {@code allChanged}. */
final class QueuedListener implements TreeListener, AutoCloseable {
    /** How long a callback of a plugin may take before it is reported. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    static final int MAX_WAITING = 10_000;

    private final TreeListener plugin;
    private final PluginQueue queue;

    QueuedListener(TreeListener plugin) {
        this.plugin = plugin;
        this.queue = new PluginQueue(plugin, "TreeListener", MAX_WAITING, TIMEOUT);
    }

    @Override
    public void changed(long inode) {
        queue.submit(() -> plugin.changed(inode), plugin::allChanged);
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        queue.submit(() -> plugin.nameChanged(parentInode, name), plugin::allChanged);
    }

    @Override
    public void allChanged() {
        queue.submit(plugin::allChanged, plugin::allChanged);
    }

    @Override
    public void close() {
        queue.close();
    }
}
