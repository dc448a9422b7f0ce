package org.quorate.ha;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.osgi.annotation.versioning.ProviderType;

/** Manages highly available services. Thread safe. */
@ProviderType
public interface HighAvailability {
    /** Returns the state of all services. Does not block and does not need quorum. */
    HaStatus status();

    /** Returns whether the status is current, whether HA is armed, and the moves under way. Does not block. */
    default HaActivity activity() {
        return HaActivity.IDLE;
    }

    /**
     * Returns the managed services that may be running on a node, sorted. For an absent node, that holds until it is fenced. If this
     * partition has no majority and has not accounted for the node, any started service may be running there. May block for seconds.
     */
    default List<String> servicesOn(String node) {
        return status().services().stream()
                .filter(service -> service.node().equals(node))
                .filter(service -> service.state() != ServiceState.STOPPED && service.state() != ServiceState.IGNORED)
                .map(HaService::id)
                .toList();
    }

    /**
     * Returns whether starts, stops and migrations of a service must go through HA: it is configured, its state is not {@code ignored},
     * and HA is not disarmed with {@link DisarmMode#IGNORE}. Does not block.
     */
    default boolean manages(String service) {
        var values = configuration().get(service);
        return values != null
                && !"ignored".equals(values.get("state"))
                && activity().disarmMode().orElse(null) != DisarmMode.IGNORE;
    }

    /** Returns the keys and values of each service in {@code ha/resources.cfg}. */
    SortedMap<String, SortedMap<String, String>> configuration();

    /** Returns the editor of the services, rules and groups. */
    HaEditor editor();

    /** Describes the types of service that this node can run, sorted by name. May block for several seconds. */
    default List<ServiceType> types() throws InterruptedException {
        return List.of();
    }

    /**
     * Adds a service to {@code ha/resources.cfg}, or updates its entry.
     *
     * @param service the service id
     * @param values new values by key; an empty value removes the key
     * @param isNew true if the service must not exist yet, false if it must exist
     * @throws HaRefusedException if the result would be invalid, or the file cannot be written
     */
    void configure(String service, Map<String, String> values, boolean isNew)
            throws HaRefusedException, InterruptedException;

    /**
     * Removes a service from {@code ha/resources.cfg}, which stops the service. A guest keeps running.
     *
     * @throws HaRefusedException if the service does not exist, or the file cannot be written
     */
    void remove(String service) throws HaRefusedException, InterruptedException;

    /**
     * Removes a service from {@code ha/resources.cfg} and leaves it in its current state.
     *
     * @throws HaRefusedException if the service does not exist, or the file cannot be written
     */
    default void release(String service) throws HaRefusedException, InterruptedException {
        throw unsupported("remove a service without stopping it");
    }

    /**
     * Sets the requested state of a service to {@code stopped}. Returns once the request is submitted to the master.
     *
     * @param timeout how long a guest may take to shut down before it is stopped by force; zero stops it at once
     * @throws HaRefusedException if the service does not exist, or the partition is not quorate
     */
    default void stop(String service, Duration timeout) throws HaRefusedException, InterruptedException {
        configure(service, Map.of("state", "stopped"), false);
    }

    /**
     * Requests that a service move to another node: a running virtual machine live, any other service as by {@link #relocate}. Returns
     * once the request is submitted to the master.
     *
     * @throws HaRefusedException if the service may not run on that node, or the partition is not quorate
     */
    default void migrate(String service, String node) throws HaRefusedException, InterruptedException {
        relocate(service, node);
    }

    /**
     * Suspends fencing and recovery in the whole cluster and stops the watchdogs, once the moves and recoveries under way have ended.
     * Returns once the request is submitted to the master.
     *
     * @throws HaRefusedException if HA is already disarmed, a node cannot be disarmed, or the partition is not quorate
     */
    default void disarm(DisarmMode mode) throws HaRefusedException, InterruptedException {
        throw unsupported("be disarmed");
    }

    /**
     * Resumes HA after {@link #disarm}. Returns once the request is submitted to the master.
     *
     * @throws HaRefusedException if the partition is not quorate
     */
    default void arm() throws HaRefusedException, InterruptedException {
        throw unsupported("be disarmed");
    }

    /**
     * Requests that a service be stopped and then started on another node. Returns once the request is submitted to the
     * master.
     *
     * @param service the service id
     * @throws HaRefusedException if the service may not run on that node, or the partition is not quorate
     */
    void relocate(String service, String node) throws HaRefusedException, InterruptedException;

    /**
     * Enables or disables maintenance mode. Enabling moves all services off the node; disabling moves them back.
     * Returns once the request is submitted to the master.
     *
     * @throws HaRefusedException if the node does not exist, or the partition is not quorate
     */
    void maintenance(String node, boolean begins) throws HaRefusedException, InterruptedException;

    /**
     * Takes over the services of the cluster from which this node was separated. HA is suspended until then. The caller must have
     * ensured that the old cluster no longer runs any service that is still configured here.
     *
     * @throws HaRefusedException if HA is not suspended, or there is no quorum
     */
    default void adopt() throws HaRefusedException, InterruptedException {
        throw unsupported("adopt services");
    }

    /**
     * Applies {@code shutdown_policy} now if the machine is shutting down, and waits until this node's services have left or stopped.
     * Does nothing otherwise. Without this call, the policy is applied when the node stops, which can be after its storage has gone.
     */
    default void followMachineShutdown() {}

    private static HaRefusedException unsupported(String action) {
        return new HaRefusedException("this high availability provider cannot " + action);
    }

    /**
     * Returns why this node must not automatically start something outside HA that could also run on an absent node; empty if it may.
     * While a caller keeps asking, this node fences the absent nodes after the startup fence delay. Call it after {@link
     * org.quorate.tree.ClusterTree#sync}.
     */
    default Optional<String> automaticStartObstacle() {
        return Optional.empty();
    }
}
