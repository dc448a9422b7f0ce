package org.quorate.plugin.kit;

import java.io.IOException;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A fake fence device with one node, for {@link FenceAgentContract}. The agent reaches it through {@link #parameters};
 * the contract reads and changes its state directly. The agent and the contract use it from different threads.
 */
@ConsumerType
public interface TestDevice extends AutoCloseable {
    /** A failure of the device. */
    enum Fault {
        /** Refuses connections, or fails every request at once. */
        UNREACHABLE,
        /** Receives requests, and neither performs nor answers them. */
        UNRESPONSIVE,
        /** Acknowledges power commands without performing them, and reports the true power state. */
        STUCK
    }

    /** Returns the parameters that select this device and its outlet, including credentials. */
    Map<String, String> parameters();

    /** Returns whether the node has power or, for a fabric device, access. */
    boolean isOn() throws Exception;

    /** Sets the state without the agent. */
    void setOn(boolean on) throws Exception;

    /** Applies the fault until the device is closed. To skip a fault that cannot occur, call {@code Assumptions.abort}. */
    void inject(Fault fault) throws Exception;

    /** Releases the device's sockets and threads. The default does nothing. */
    @Override
    default void close() throws IOException {}
}
