package org.quorate.spi.ha;

import java.time.Duration;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Runs one type of resource on this machine. Started resources outlive the node process, so a node can restart without
 * restarting them.
 *
 * <p>Implementations must be thread safe. Calls for one resource are serialised; calls for different resources run
 * concurrently. Each call must return when its timeout expires. The outcome is then unknown and counts as a failure.
 */
@ConsumerType
public interface ResourceRuntime {
    /**
     * Service property that names the type in {@code ha/resources.cfg}, such as {@code ocf}. If several runtimes have
     * the same type, the one with the highest ranking is used.
     */
    String TYPE = "ha.type";

    /** Checks whether the resource is running on this node, without changing anything. */
    ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException;

    /** Starts the resource and returns once it is operational. Does nothing if it is already running. */
    ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException;

    /** Stops the resource and returns once no part of it is running. Does nothing if it is already stopped. */
    ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException;
}
