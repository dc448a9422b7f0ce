package org.quorate.spi.ha;

import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Runs one type of resource on this machine. Started resources outlive the node process, so a node can restart without
 * restarting them.
 *
 * <p>Implementations must be thread safe. Calls for one resource are serialised; calls for different resources run
 * concurrently. Each call must return when its timeout expires. The outcome is then unknown and counts as a failure.
 * An overdue call is interrupted and abandoned. An abandoned {@link #monitor} may overlap with a later start or stop.
 */
@ConsumerType
public interface ResourceRuntime {
    /**
     * Service property that names the type in {@code ha/resources.cfg}, such as {@code ocf}. If several runtimes have
     * the same type, the one with the highest ranking is used.
     */
    String TYPE = "ha.type";

    /**
     * Service property that is {@code true} if commands accept invalid and missing options, which the log and
     * {@code ha:status} then report. It keeps existing scripts working when a released runtime begins to validate.
     */
    String WARN_ONLY = "ha.options.warn.only";

    /** Describes the runtime and its options. Must return within five seconds. The default accepts all options. */
    default RuntimeMetadata metadata() {
        return RuntimeMetadata.UNDECLARED;
    }

    /**
     * Checks the name and the option values of a resource, without changing anything. The node has already checked the
     * options against {@link #metadata} and added the defaults. The result must not depend on the machine, because the
     * resource may run on another node. May run concurrently with any other call, and must return within five seconds.
     *
     * @return one message for each problem, with the option and the remedy; empty if the resource is valid
     */
    default List<String> validate(Resource resource) {
        return List.of();
    }

    /** Checks whether the resource is running on this node, without changing anything. */
    ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException;

    /** Starts the resource and returns once it is operational. Does nothing if it is already running. */
    ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException;

    /** Stops the resource and returns once no part of it is running. Does nothing if it is already stopped. */
    ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException;
}
