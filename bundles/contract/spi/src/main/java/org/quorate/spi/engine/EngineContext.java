package org.quorate.spi.engine;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/** Gives a service engine access to its ring. */
@ProviderType
public interface EngineContext {
    /** Returns the id of this node. */
    int localNodeId();

    /**
     * Sends a message to the same engine on all members, including this one. Call only on the engine's thread.
     *
     * @param body the payload; the ring prepends the 16-byte header
     */
    void send(int function, ByteBuffer body);

    /** Runs a task on the engine's thread as soon as that thread is free. Can be called from any thread. */
    void execute(Runnable task);

    /** Runs a task on the engine's thread after a delay. Call only on the engine's thread. */
    void schedule(Duration delay, Runnable task);
}
