package org.quorate.simulator.plugin;

import java.io.IOException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A simulated power switch, whose outlet N supplies the node with id N. A test connects it to the agent, directly or
 * behind a fake server. Any thread may use it while a call to the agent is in progress.
 *
 * <p>During a fault, the methods throw {@link IOException}, or {@link java.io.InterruptedIOException} for a timeout, or
 * {@link #setOn} returns without effect.
 */
@ProviderType
public interface SimulatedDevice {
    /** Returns the true power state. */
    boolean isOn(int outlet) throws IOException;

    /** Sends a power command. A command that timed out may take effect later. */
    void setOn(int outlet, boolean on) throws IOException;
}
