package org.quorate.group.client;

import java.nio.ByteBuffer;

/** The membership of another process in a group. No method blocks. */
public interface ClientMembership {
    /** Copies a message into the send queue. Returns false if the queue is full. */
    boolean send(ByteBuffer message) throws InterruptedException;

    /** Copies one fragment of a large message into the send queue. Returns false if the queue is full. */
    boolean send(Fragment fragment, ByteBuffer content) throws InterruptedException;

    /** Leaves after the queued messages. The listener's last change lists this process as left. */
    void leave();

    /** Reports to the group that the process has exited, unless it has left. */
    void close();
}
