package org.quorate.spi.ha;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Runs resources that have a location of their own, such as virtual machines. HA starts such a resource only at its location, moves it
 * through this interface, and leaves it running when it is removed from HA. Register the service as a {@link ResourceRuntime}.
 *
 * <p>The location must be stored in the cluster file system and change in one step. HA caches the results of {@link #locations},
 * {@link #recoveryObstacle} and {@link #recoveryOrder} until a file changes. They must return within five seconds. All other calls must end soon when interrupted.
 */
@ConsumerType
public interface MovableRuntime extends ResourceRuntime {
    /** Returns the node of every resource of this type that exists, by the name of the resource. */
    Map<String, String> locations();

    /**
     * Lists the names of the resources that may be running on this node, whatever their location. HA then skips the periodic probe of each
     * stopped resource that is not listed. Must return within five seconds.
     *
     * @return empty if that is unknown, which is the default
     */
    default Optional<Set<String>> mayRun() throws InterruptedException {
        return Optional.empty();
    }

    /** Returns why a node could not run a resource after the failure of its present node; empty if it could. */
    default Optional<String> recoveryObstacle(String name, String node) {
        return Optional.empty();
    }

    /**
     * Lists nodes for a recovery, the best first, such as those with copies of the data by age. HA takes the first that the rules permit,
     * and otherwise chooses as usual. Must return within five seconds. The default is empty.
     */
    default List<String> recoveryOrder(String name) {
        return List.of();
    }

    /**
     * Moves a resource of this node to the target. After a failure, {@link #locations} must show which node has it.
     *
     * @param live whether the resource should keep running; if it does not, HA starts it on the target
     * @return why the move failed; empty if it succeeded
     */
    Optional<String> move(String name, String target, boolean live, Duration timeout) throws InterruptedException;

    /**
     * Changes the location of a resource from the source to this node, and removes what would prevent a start. The source is fenced,
     * or has stopped the resource. Must succeed if the location is already this node, and fail if it is a third one.
     *
     * @return why the recovery failed; empty if it succeeded
     */
    Optional<String> recover(String name, String source, Duration timeout) throws InterruptedException;

    /**
     * Stops a resource on this node, whatever its location is. HA calls this instead of {@link #stop}.
     *
     * @param grace how long the resource may take to shut down before it is stopped by force; zero stops it at once
     * @param timeout for the whole call, including the grace period
     */
    ResourceAnswer shutdown(String name, Duration grace, Duration timeout) throws InterruptedException;

    /**
     * Returns what this node lacks at present to run a resource, such as its storage; empty if nothing. HA asks before each start, and
     * before this node receives the resource. While there is an obstacle, HA asks again every few seconds and counts no start attempt.
     * Must return within two minutes. The default is empty.
     */
    default Optional<StartObstacle> startObstacle(String name) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Something that a resource has to wait for on one node.
     *
     * @param reason text for the operator
     * @param movable whether {@link #move} works despite the obstacle, so that HA may take the resource to a node that has none
     */
    record StartObstacle(String reason, boolean movable) {}
}
