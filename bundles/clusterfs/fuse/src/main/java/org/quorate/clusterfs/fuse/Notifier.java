package org.quorate.clusterfs.fuse;

import java.lang.foreign.Arena;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.fuse.kernel.FuseDevice;
import org.quorate.clusterfs.fuse.kernel.NativeBuffer;
import org.quorate.clusterfs.fuse.protocol.Notice;
import org.quorate.tree.TreeListener;

/**
 * Tells the kernel what changed. Events are collected on any thread; a thread of its own hands them over, because the
 * kernel may let it wait for a directory in which a change is under way.
 */
final class Notifier implements TreeListener, Runnable {
    /** Beyond that, telling everything is cheaper than telling each. */
    private static final int MAX_PENDING = 4096;

    private final FuseDevice device;
    private final KnownNodes known;
    private final Negotiation negotiation;
    private Set<Cached> pending = new LinkedHashSet<>();
    private volatile boolean stopped;

    Notifier(FuseDevice device, KnownNodes known, Negotiation negotiation) {
        this.device = device;
        this.known = known;
        this.negotiation = negotiation;
    }

    /** The root changes with each change of the tree, but only in its time, which the mount does not show. */
    @Override
    public void changed(long inode) {
        if (inode != 0 && known.contains(inode)) {
            collect(new Cached.Node(inode));
        }
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        if (known.contains(parentInode)) {
            collect(new Cached.Name(parentInode, name));
        }
    }

    @Override
    public void allChanged() {
        collect(new Cached.Everything());
    }

    private synchronized void collect(Cached thing) {
        pending.add(pending.size() < MAX_PENDING ? thing : new Cached.Everything());
        notifyAll();
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    @Override
    public void run() {
        try (var arena = Arena.ofConfined()) {
            var buffer = new NativeBuffer(arena, Notice.MAX_BYTES);
            for (var batch = next(); batch != null; batch = next()) {
                batch.forEach(thing -> tell(thing, buffer));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** What is to be told next; nothing more when stopped. */
    private synchronized @Nullable Set<Cached> next() throws InterruptedException {
        while (pending.isEmpty() && !stopped) {
            wait();
        }
        var batch = pending;
        pending = new LinkedHashSet<>();
        return stopped ? null : batch;
    }

    private void tell(Cached thing, NativeBuffer buffer) {
        switch (thing) {
            case Cached.Node(long inode) -> tell(new Notice.NodeChanged(NodeView.node(inode)), buffer);
            case Cached.Name(long parent, String name) ->
                tell(new Notice.NameChanged(NodeView.node(parent), name, negotiation.expireOnly()), buffer);
            case Cached.Everything _ -> {
                tell(new Cached.Node(0), buffer);
                known.forEach((inode, name) -> {
                    tell(name, buffer);
                    tell(new Cached.Node(inode), buffer);
                });
            }
        }
    }

    /** An error means that the kernel had nothing to forget. */
    private void tell(Notice notice, NativeBuffer buffer) {
        int length = Notice.encode(notice, buffer.bytes());
        if (length > 0 && !stopped) {
            device.write(buffer, length);
        }
    }
}
