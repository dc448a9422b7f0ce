package org.quorate.simulator.plugin;

import java.io.IOException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The service manager of a simulated machine. A test connects it to the runtime, directly or behind a fake server. Any
 * thread may use it while a call to the runtime is in progress. Resources are identified by {@code Resource.name()}.
 *
 * <p>During a fault, {@link #start} leaves the resource partly running and {@link #stop} has no effect. Each then either
 * throws {@link IOException} or returns normally.
 */
@ProviderType
public interface SimulatedMachine {
    /** How much of a resource is running. */
    enum State {
        /** No part is running. */
        STOPPED,
        /** A part is running, but the resource is not operational. */
        PARTIAL,
        /** The resource is operational. */
        RUNNING
    }

    /** Returns the node name, such as {@code n1}. */
    String name();

    /** Returns the true state. */
    State state(String resource) throws IOException;

    /** Starts the resource unless it is operational. */
    void start(String resource) throws IOException;

    /** Stops all parts of the resource. */
    void stop(String resource) throws IOException;
}
