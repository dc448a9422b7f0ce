package org.quorate.ipc;

import java.nio.ByteBuffer;

/** A connected client. A message consists of all bytes of its buffer, and must not change after it is passed. */
public interface IpcClient {
    /** Returns who has connected. */
    Credentials credentials();

    /** Sends the reply to the current request. Call it only from {@link IpcSession#handle}. */
    void reply(ByteBuffer message);

    /** Queues an event until {@link #flush}, from any thread, without blocking. A client that is too far behind is disconnected. */
    void queue(ByteBuffer event);

    /** Starts to send the queued events, from any thread, without blocking. */
    void flush();

    /** Queues and flushes an event. */
    default void event(ByteBuffer event) {
        queue(event);
        flush();
    }

    /** Logs the reason and closes the connection, from any thread, without blocking. */
    void disconnect(String reason);

    /** Logs why a request was refused, where the status cannot say it. The rate of these messages is limited. */
    void warn(String problem);
}
