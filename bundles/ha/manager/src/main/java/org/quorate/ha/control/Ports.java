package org.quorate.ha.control;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.events.Occurrence;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.ResourceAnswer;

/**
 * Everything outside the HA logic of a node.
 *
 * @param watchdog empty if none is configured
 */
public record Ports(Host host, HaStore store, Agents agents, Devices devices, Optional<WatchdogDevice> watchdog) {
    /** The process that runs the logic. Thread safe. */
    public interface Host {
        /** Returns monotonic time. */
        long nanos();

        /** Returns a positive number that differs from those of earlier polls, on any node. */
        long stamp();

        /** Writes to the node's log. */
        void log(Level level, String message);

        /** Writes to the node's event log; does not block. */
        default void record(Occurrence occurrence) {}

        /** Returns the version of the local replica, which orders the events of different nodes; 0 if it is unknown. */
        default long version() {
            return 0;
        }

        /** Schedules {@link Controller#poll} soon; does not block. */
        void wake();

        /** Returns the current membership and vote tally. */
        Partition partition();

        /** Returns for how long a node has certainly been outside this node's quorate ring. */
        Duration lostFor(int nodeId);
    }

    /** The runtimes that start, stop and monitor services. */
    public interface Agents {
        /** Returns whether this node has no runtime for the service. */
        boolean isMissing(String service);

        /** Returns whether the runtime is missing but may appear soon. */
        boolean isAwaited(String service);

        /** Begins a call and returns at once; {@code done} receives the result later, on any thread. */
        void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done);
    }

    /** Fencing. */
    public interface Devices {
        /**
         * Begins to fence a node and returns at once.
         *
         * @param reboot whether a node that is on is switched on again afterwards
         * @param done receives the reason of a failure, or an empty string, on any thread
         */
        void begin(String node, boolean reboot, Consumer<String> done);

        /** Returns the nodes that have a fence device. */
        Set<String> nodes();

        /** Returns whether {@link #proof} is reliable. Once true, it stays true. */
        default boolean hasProofs() {
            return true;
        }

        /** Returns the node's latest proof of fencing, unless it was switched on by command since. */
        Optional<Proof> proof(String node);

        /** Records that the node's lease has expired; does nothing if the node has rejoined. */
        void selfFenced(String node, long version) throws InterruptedException;
    }

    /**
     * A proof of fencing.
     *
     * @param by the node that fenced, or on which the operator acknowledged
     * @param version of the cluster file system up to which the fenced node's claims are void
     */
    public record Proof(String by, long version) {}

    /** A device that resets the machine unless it is fed. */
    public interface WatchdogDevice {
        /**
         * Returns the device's timeout without starting it.
         *
         * @throws IOException if the device cannot be used
         */
        Duration timeout() throws IOException;

        /** Starts the device. */
        void start() throws IOException;

        /** Restarts the timeout. */
        void feed() throws IOException;

        /** Stops the device, even if an earlier process started it. */
        void stop() throws IOException;
    }
}
