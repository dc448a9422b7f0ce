package org.quorate.spi.engine;

import java.nio.ByteBuffer;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.ring.RingId;

/**
 * Implements a replicated state machine with its own service id. Register it as a whiteboard service. Adding or
 * removing an engine on a running ring forms a new ring, so that the engines synchronise.
 */
@ConsumerType
public interface ServiceEngine {
    /** Returns the service id used on the wire; votequorum uses 5. */
    int serviceId();

    /** Reports that the engine is now attached to the ring. */
    void attached(EngineContext context);

    /** Reports that the engine is detached. No further calls follow. */
    void detached();

    /**
     * Starts the synchronisation of a new ring.
     *
     * @param transitional members that were in the previous ring with this node, in ascending order
     * @param members all members, in ascending order
     */
    void syncBegin(RingId ring, List<Integer> transitional, List<Integer> members);

    /** Asks the engine to send its state through the context. */
    void syncProcess();

    /** Reports that the states of all members have been delivered. */
    void syncActivate();

    /** Reports that the ring broke before the engine was activated. */
    void syncAbort();

    /**
     * Receives a message from this engine on any node, including the local one.
     *
     * @param function the message type
     * @param message the whole message including the 16-byte header; little endian and valid only during the call. It
     *     has at least 16 bytes; the engine must validate everything else.
     */
    void delivered(int function, int senderNodeId, ByteBuffer message);
}
