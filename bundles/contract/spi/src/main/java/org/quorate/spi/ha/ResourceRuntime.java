package org.quorate.spi.ha;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    /**
     * Service property that is {@code true} if {@link #start} repairs a resource that has failed. A restart on the same node then omits
     * the stop, so that the healthy parts keep running.
     */
    String RESTARTS_IN_PLACE = "ha.restarts.in.place";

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

    /**
     * Checks a resource that has passed {@link #validate} against what is installed on this machine. Reports nothing about software that
     * is missing here. May run concurrently with any other call, and must return within five seconds.
     */
    default List<OptionProblem> inspect(Resource resource) {
        return List.of();
    }

    /**
     * Returns the timeout of an operation on a resource; empty for the node's {@code timeout.seconds}. Called before each operation, and
     * must return within five seconds. An isolated node has only {@code timeout.seconds} for a stop before its watchdog resets it.
     */
    default Optional<Duration> timeout(Resource resource, Operation operation) {
        return Optional.empty();
    }

    /** Returns the same as {@link #timeout(Resource, Operation)}. Override this form if the result depends on the node's timeout. */
    default Optional<Duration> timeout(Resource resource, Operation operation, Duration nodeTimeout) {
        return timeout(resource, operation);
    }

    /**
     * Returns the interval of the recurring monitor; empty for the node's {@code monitor.seconds}. Called together with {@link #timeout}.
     */
    default Optional<Duration> monitorInterval(Resource resource) {
        return Optional.empty();
    }

    /** Checks whether the resource is running on this node, without changing anything. This is a probe: it may well not be. */
    ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException;

    /**
     * Performs the recurring check of a resource that was running on this node. The default is a probe.
     *
     * @param interval the time between two such calls
     */
    default ResourceAnswer monitor(Resource resource, Duration timeout, Duration interval) throws InterruptedException {
        return monitor(resource, timeout);
    }

    /** Starts the resource and returns once it is operational. Does nothing if it is already running. */
    ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException;

    /** Stops the resource and returns once no part of it is running. Does nothing if it is already stopped. */
    ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException;
}
