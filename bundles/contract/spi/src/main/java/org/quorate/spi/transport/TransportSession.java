package org.quorate.spi.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkStatus;

/** The open links to all configured nodes. Methods are called on the session's I/O thread unless they state otherwise. */
@ConsumerType
public interface TransportSession extends AutoCloseable {
    /**
     * Delivers datagrams to the receiver on the calling thread. Waits for the first one until the timeout expires or
     * {@link #wakeup()} is called, then delivers a bounded number of pending datagrams without waiting.
     *
     * @param timeoutNanos the maximum wait in nanoseconds; 0 does not wait
     */
    void receive(long timeoutNanos);

    /**
     * Sends a frame to one node. A frame that cannot be sent is dropped silently. The session may buffer the frame
     * until {@link #flush()}, and must not retain its bytes after that.
     */
    void send(int nodeId, ByteBuffer frame);

    /** Sends a frame to all other configured nodes, with the same rules as {@link #send}. */
    void broadcast(ByteBuffer frame);

    /** Sends the buffered frames in their original order. */
    void flush();

    /** Causes the waiting {@link #receive}, or else the next one, to return. Callable from any thread. */
    void wakeup();

    /**
     * Returns whether {@link #update} can apply these settings. If not, a new session is opened alongside this one,
     * which is closed once all nodes use the new one. Meanwhile both have the same receiver and may have the same
     * addresses.
     */
    default boolean canUpdate(TransportSettings next) {
        return false;
    }

    /**
     * Applies new settings: adds new nodes and links and drops the removed ones, without interrupting the others. Sends
     * with the settings' encryption, and also accepts their second encryption if there is one.
     *
     * @throws IOException if an address cannot be bound or the settings are invalid; the session is then unchanged
     */
    default void update(TransportSettings next) throws IOException {
        throw new IOException("this transport cannot change its settings while it is open");
    }

    /**
     * Returns the state that a successor session needs to replace this one without other nodes noticing, in the
     * transport's own format. The successor is on this node and uses the same transport, possibly from another bundle
     * version. Called repeatedly.
     */
    default byte[] handOver() {
        return new byte[0];
    }

    /**
     * Continues from the state of a predecessor session. Called when this session is opened alongside the predecessor,
     * and again just before sending switches to this session.
     *
     * @param handedOver the result of the predecessor's {@link #handOver}; a later version may append data
     */
    default void takeOver(byte[] handedOver) {}

    /** Returns the state of the links. Callable from any thread. */
    List<LinkStatus> links();

    /**
     * Returns the reason for each link whose local address is not bound at present, by link number. {@link #links()} reports the local
     * node as not connected on these links. Callable from any thread.
     */
    default Map<Integer, String> linkProblems() {
        return Map.of();
    }

    /** Returns the nodes from whose addresses packets have failed authentication. Callable from any thread. */
    default List<AuthenticationFailures> authenticationFailures() {
        return List.of();
    }

    /** Closes all sockets before it returns. */
    @Override
    void close();
}
