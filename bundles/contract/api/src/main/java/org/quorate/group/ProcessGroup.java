package org.quorate.group;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import org.osgi.annotation.versioning.ProviderType;

/** Represents the membership of this process in one group. Thread safe. */
@ProviderType
public interface ProcessGroup extends AutoCloseable {
    /** Returns the name of the group. */
    String name();

    /** Returns the local node and process. */
    GroupMember self();

    /**
     * Queues a message and returns without waiting for its delivery. The buffers are copied. Messages from one thread
     * keep their order.
     *
     * <p>Blocks while the queue is full, which happens when another node holds the token, a new ring is forming, or the
     * network is slower than the senders.
     *
     * @param deadline maximum time to wait for space in the queue
     * @param parts the parts of one message, at most {@link #maxMessageBytes()} bytes in total
     * @throws GroupException if the queue stayed full until the deadline, the message is too large, or the process is
     *     no longer a member. The message was not sent and never will be.
     */
    void send(Duration deadline, ByteBuffer... parts) throws GroupException, InterruptedException;

    /**
     * Queues a message like {@link #send(Duration, ByteBuffer...)}, with a scheduling hint that the provider may
     * ignore.
     *
     * @deprecated A scheduling hint for the built-in bundles. Plugins use {@link #send(Duration, ByteBuffer...)}.
     */
    @Deprecated(since = "0.2.0")
    default void send(Urgency urgency, Duration deadline, ByteBuffer... parts)
            throws GroupException, InterruptedException {
        send(deadline, parts);
    }

    /**
     * Sends a short reply that only some members need, with weaker guarantees than {@link #send(Duration, ByteBuffer...)}. The message may
     * be lost, repeated, or delivered out of order, and other members may receive it too. It is delivered either in the ring in which it
     * was sent, or as an ordinary message.
     */
    default void sendUnordered(Collection<GroupMember> receivers, Duration deadline, ByteBuffer... parts)
            throws GroupException, InterruptedException {
        send(deadline, parts);
    }

    /**
     * Runs a non-blocking task that sends messages, on the calling thread. A provider may use the hint to order the
     * messages sooner; the built-in providers ignore it.
     *
     * @deprecated Call {@link #send(Duration, ByteBuffer...)} directly.
     */
    @Deprecated(since = "0.2.0")
    default void promptly(Runnable sending) {
        sending.run();
    }

    /**
     * Runs a task once all ring members have received the messages delivered to this process so far, so that those
     * messages survive the loss of this node. Call this only from a listener callback; the task runs in the same way as
     * that callback.
     *
     * <p>If the ring breaks first, the task runs after the next ring has formed. All surviving members then have the
     * messages, and the listener has been notified of the members that left. A provider that cannot track receipt runs
     * the task immediately.
     */
    default void whenHeldByAll(Runnable task) {
        task.run();
    }

    /** Returns whether {@link #whenHeldByAll} waits for the other ring members, instead of running its task immediately. */
    default boolean tracksReceipt() {
        return false;
    }

    /**
     * Runs a non-blocking task, on any thread, once the messages delivered to this process so far have left this node.
     * The task runs immediately unless the provider briefly delays transmission because other local senders are about
     * to send. Per-message work can then be done once for the batch.
     *
     * @deprecated A scheduling hint for the built-in bundles. Plugins use {@link #whenHeldByAll}.
     */
    @Deprecated(since = "0.2.0")
    default void whenSent(Runnable task) {
        task.run();
    }

    /**
     * Reports that this process has finished a state transfer with members on all nodes of the ring. If large packets are lost before
     * that, the half that had the quorum device's vote keeps it, because the other half may have an old state. The cluster file system
     * calls this method; the built-in provider ignores the calls of plugins.
     */
    default void stateTransferred() {}

    /** Returns the maximum message size in bytes. */
    int maxMessageBytes();

    /**
     * Leaves the group. The listener is not called after this method returns, unless the listener itself is the caller.
     */
    @Override
    void close();
}
