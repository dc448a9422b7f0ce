package org.quorate.config.replicated;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.ReentrantLock;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Coordinates this node's writes of corosync.conf with the component that activates the file. Thread safe.
 *
 * <p>A write is visible before it is acknowledged, and the acknowledgement requires quorum. A file that changes votes can end quorum for a
 * moment, so the node must not activate its own file before the write has completed.
 */
@Component(service = OwnWrites.class)
public final class OwnWrites {
    private final ReentrantLock writing = new ReentrantLock();
    private volatile String removal = "";

    /** Called by the component runtime. */
    @Activate
    public OwnWrites() {}

    /** Writes the file and waits for the acknowledgement. */
    void write(ClusterTree tree, String text) throws TreeException, InterruptedException {
        writing.lockInterruptibly();
        try {
            ClusterTree.await(tree.put(SharedFile.FILE, text.getBytes(StandardCharsets.UTF_8)));
        } finally {
            writing.unlock();
        }
    }

    /** Waits until a running {@link #write} has succeeded or failed. Call it after reading the file and before using the content. */
    void awaitCompletion() {
        writing.lock();
        writing.unlock();
    }

    /** Remembers the file with which this node removes itself, so that the node does not reject that file as an error. */
    void expectRemoval(String text) {
        removal = text;
    }

    boolean isExpectedRemoval(String text) {
        return text.equals(removal);
    }
}
