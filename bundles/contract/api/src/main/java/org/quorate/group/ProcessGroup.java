package org.quorate.group;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/** This process in one group. Thread safe. */
@ProviderType
public interface ProcessGroup extends AutoCloseable {
    /** Name of the group. */
    String name();

    /** The local node and process. */
    GroupMember self();

    /**
     * Queues a message; the buffers are copied, and messages of one thread keep their order. Returns when the message
     * is in the queue, not when it is delivered. While the queue is full (the token is away, a new ring is being
     * formed, or the network is slower than the senders) the call waits.
     *
     * @param parts of one message, together at most {@link #maxMessageBytes()}
     * @throws GroupException if there was no room within the deadline, or the process is out of the group. The message
     *     was not and will not be sent.
     */
    void send(Duration deadline, ByteBuffer... parts) throws GroupException, InterruptedException;

    /** The same, for a provider that can make use of what the sender knows. */
    default void send(Urgency urgency, Duration deadline, ByteBuffer... parts)
            throws GroupException, InterruptedException {
        send(deadline, parts);
    }

    /**
     * Runs a task that sends, and waits for nothing. If the token rests at this node, a provider may then put the messages in order on this
     * thread, and {@linkplain GroupListener#take offer} them to their listeners before it returns: that saves waking a thread and being woken by it.
     */
    default void promptly(Runnable sending) {
        sending.run();
    }

    /**
     * To be called by the listener, while it is called. Runs the task as the listener was called then, once all members of the ring have
     * received what was delivered to this process so far, so that it outlives this node. If the ring breaks before, that is
     * when the next one has formed: then all have it who came along, and the listener was told who did not. A provider that cannot
     * know it runs the task at once.
     */
    default void whenHeldByAll(Runnable task) {
        task.run();
    }

    /**
     * Runs a task that waits for nothing, on whatever thread, once what was delivered to this process so far has left this node. That is at once, unless
     * the provider keeps it back for a moment, as others here are about to send, too: then what is done for each can be done for all.
     */
    default void whenSent(Runnable task) {
        task.run();
    }

    /** Largest message, in bytes. */
    int maxMessageBytes();

    /** Leaves the group. The listener is not called after the return, unless it is the caller. */
    @Override
    void close();
}
