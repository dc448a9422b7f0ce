package org.quorate.ipc;

import java.nio.ByteBuffer;

/** The state of one connection. Called only on that connection's thread, which it may block for a few seconds. */
public interface IpcSession {
    /**
     * Handles a request.
     *
     * @param request the untrusted message, with its header of 16 bytes, in native byte order; valid only during the call
     * @return false if the request cannot be handled yet; it is then offered again, and the client is asked to slow down
     */
    boolean handle(int id, ByteBuffer request) throws InterruptedException;

    /** Releases everything that the client holds. */
    default void close() {}
}
