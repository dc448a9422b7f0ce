package org.quorate.ha.control;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.events.Occurrence;
import org.quorate.ha.manager.Duty;
import org.quorate.ha.manager.Loads;
import org.quorate.spi.ha.MovableRuntime.StartObstacle;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.tree.AbsentNode;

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

        /** Returns what the file system knows about the nodes that have no replica in this partition. */
        default List<AbsentNode> absentNodes() {
            return List.of();
        }

        /** Returns for how long a node has certainly been outside this node's quorate ring. */
        Duration lostFor(int nodeId);

        /** Returns by how much heartbeats may remove a node from the ring before the token timeout would. */
        default Duration earlyDetection() {
            return Duration.ZERO;
        }

        /** Returns when the link addresses of a configured node have last changed, in the time of {@link #nanos}. */
        default OptionalLong addressesChanged() {
            return OptionalLong.empty();
        }

        /** Notifies the other nodes that this node's HA logic makes progress. Called often; does not block or use the disk. */
        default void sendHeartbeat() {}

        /** Returns a number that changes with each heartbeat of a node. By default, no node ever stalls. */
        default long heartbeat(int nodeId) {
            return nanos();
        }

        /** Returns whether a member has announced that it is still starting its bundles. */
        default boolean isStarting(int nodeId) {
            return false;
        }

        /** Returns whether a member has announced that it runs without the feature {@code ha}. */
        default boolean lacksHa(int nodeId) {
            return false;
        }

        /** Asks the process of a member to exit, so that its node can be fenced; does not block. */
        default void expel(int nodeId, String reason) {}

        /** Returns the capacity and usage of the nodes and guests; does not block. */
        default Loads loads() {
            return Loads.UNKNOWN;
        }
    }

    /** The runtimes that start, stop and monitor services. */
    public interface Agents {
        /** Returns whether this node has no runtime for the service. */
        boolean isMissing(String service);

        /** Returns whether a start repairs a failed service without a stop. */
        default boolean restartsInPlace(String service) {
            return false;
        }

        /** Returns whether the runtime is missing but may appear soon. */
        boolean isAwaited(String service);

        /** Begins a call and returns at once; {@code done} receives the result later, on any thread. */
        void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done);

        /** Returns the interval of the recurring monitor; empty for the node's setting. Does not block. */
        default Optional<Duration> monitorInterval(String service) {
            return Optional.empty();
        }

        /** Returns the additional operations on guests. */
        default Guests guests() {
            return NoGuests.INSTANCE;
        }
    }

    /**
     * The runtimes of services that have a location of their own. Only the first poll after a change of the files may wait for a plugin. Each {@code done} is called once, later, on any
     * thread; a string is the reason of a failure, or empty.
     */
    public interface Guests {
        /** Returns the types for which this node has such a runtime. */
        Set<String> types();

        /** Returns the node that has a guest's configuration, or the empty string if none has; empty for other services. */
        Optional<String> location(String service);

        /** Returns the {@link #location} of each guest among the services. Asks a runtime once, however often the files change meanwhile. */
        default Map<String, String> locations(Collection<String> services) {
            var locations = new HashMap<String, String>();
            services.forEach(id -> location(id).ifPresent(node -> locations.put(id, node)));
            return locations;
        }

        /** Finds the guests that certainly do not run on this node, without a call for each. May overlap other calls. */
        default void findStopped(Collection<String> services, Consumer<Set<String>> done) {
            done.accept(Set.of());
        }

        /** Returns why a node could not run a guest without the help of the guest's present node. */
        Optional<String> recoveryObstacle(String service, String node);

        /** Lists the nodes that a guest prefers for its recovery, the best first. */
        default List<String> recoveryOrder(String service) {
            return List.of();
        }

        /** Finds out what this node lacks to start a guest. May overlap other calls, and may call {@code done} at once. */
        default void checkStart(String service, Consumer<Optional<StartObstacle>> done) {
            done.accept(Optional.empty());
        }

        /** Moves a guest of this node. Unless it moves live, it is stopped first and not started again. */
        void move(String service, String target, boolean live, Consumer<String> done);

        /** Moves a guest's configuration from the source to this node, unless it is here, and clears stale locks. */
        void recover(String service, String source, Consumer<String> done);

        /** Shuts a guest down, and stops it by force after the timeout. */
        void stop(String service, Duration timeout, Consumer<ResourceAnswer> done);

        /** Makes the call that is under way for a guest end soon. */
        void abort(String service);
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

        /**
         * Begins to query the node's devices and returns at once. If they report the node as off, a {@link #proof} is recorded.
         *
         * @param done runs afterwards, on any thread
         */
        default void confirmPowerLoss(String node, Runnable done) {
            done.run();
        }

        /** Returns the nodes that have a fence device. */
        Set<String> nodes();

        /** Returns the nodes for which each level of devices has failed its last probe. For display only. */
        default Set<String> failing() {
            return Set.of();
        }

        /** Returns whether {@link #nodes} is complete. It is not before the fencing service has started, or if its file is invalid. */
        default boolean areNodesKnown() {
            return true;
        }

        /** Returns why this node has no access to its storage yet; empty if it needs no unfencing. Does not block. */
        default String unfencing() {
            return "";
        }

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
     * @param byWatchdog whether only the node's claimed services are known to have stopped; the machine may still be on
     */
    public record Proof(String by, long version, boolean byWatchdog) {
        /** Creates a proof that the machine was switched off. */
        public Proof(String by, long version) {
            this(by, version, false);
        }
    }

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

        /** Returns the timeout of the started device, which replaces {@link #timeout}; empty if that was already exact. */
        default Optional<Duration> runningTimeout() throws IOException {
            return Optional.empty();
        }

        /** Restarts the timeout. */
        void feed() throws IOException;

        /** Stops the device, even if an earlier process started it. */
        void stop() throws IOException;
    }
}
