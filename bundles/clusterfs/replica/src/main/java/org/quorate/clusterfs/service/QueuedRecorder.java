package org.quorate.clusterfs.service;

import java.util.List;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginQueue;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.history.TreeStep;

/**
 * Passes steps to a plugin's recorder on a thread of its own. If the recorder falls too far behind, further steps are dropped, and it
 * receives a new {@link TreeStep.Found} when it has caught up.
 */
final class QueuedRecorder implements TreeRecorder, AutoCloseable {
    private static final long MAX_WAITING_BYTES = 32 << 20;

    /** Counted for each step and each entry, in addition to the content. */
    private static final long OVERHEAD_BYTES = 512;

    private final TreeRecorder plugin;
    private final PluginQueue queue;
    private volatile Runnable requestTree = () -> {};

    // Guarded by this.
    private long waitingBytes;
    private boolean dropping;

    QueuedRecorder(TreeRecorder plugin) {
        this.plugin = plugin;
        this.queue = new PluginQueue(plugin, "TreeRecorder", Integer.MAX_VALUE, QueuedListener.TIMEOUT);
    }

    @Override
    public void attached(Runnable request) {
        requestTree = request;
        submit(() -> plugin.attached(request));
    }

    @Override
    public synchronized void recorded(TreeStep step) {
        boolean full = waitingBytes >= MAX_WAITING_BYTES;
        if (dropping && (full || !(step instanceof TreeStep.Found))) {
            return;
        }
        dropping = full;
        if (full) {
            submit(requestTree::run);
            PluginFaults.report(
                    PluginOrigin.of(plugin),
                    "TreeRecorder is " + (MAX_WAITING_BYTES >> 20)
                            + " MiB behind; steps are dropped until it catches up",
                    null);
            return;
        }
        long bytes = bytes(step);
        waitingBytes += bytes;
        submit(() -> {
            taken(bytes);
            plugin.recorded(step);
        });
    }

    private synchronized void taken(long bytes) {
        waitingBytes -= bytes;
    }

    /** The queue never overflows, so it needs no summary. */
    private void submit(PluginCalls.Action event) {
        queue.submit(event, event);
    }

    private static long bytes(TreeStep step) {
        return OVERHEAD_BYTES
                + switch (step) {
                    case TreeStep.Made made -> bytes(made.put()) + bytes(made.removed());
                    case TreeStep.TakenOver taken -> bytes(taken.put()) + bytes(taken.removed());
                    case TreeStep.Found _, TreeStep.Shared _ -> 0;
                };
    }

    private static long bytes(List<PlacedEntry> entries) {
        long bytes = 0;
        for (var entry : entries) {
            bytes += OVERHEAD_BYTES + entry.entry().data().length;
        }
        return bytes;
    }

    @Override
    public void close() {
        queue.close();
    }
}
