package org.quorate.fence;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Fences nodes through the configured devices. An OSGi service; thread safe. */
@ProviderType
public interface Fencing {
    /**
     * Returns the devices of each node in the order in which they are tried, with the result of this node's last probe.
     *
     * @throws FenceRefusedException if {@code ha/fence.cfg} is invalid; the whole file is then ignored
     */
    List<FencePath> paths() throws FenceRefusedException;

    /**
     * Queries the devices for the power state of nodes, without changing it.
     *
     * @param nodes node names; if empty, all nodes that have a device
     * @throws FenceRefusedException if {@code ha/fence.cfg} is invalid, or has no device for one of the nodes
     */
    List<FencePath> check(Set<String> nodes) throws FenceRefusedException, InterruptedException;

    /**
     * Fences a node, trying its levels in order until one succeeds. Waits if another node is fencing the same node.
     *
     * @throws FenceRefusedException if fencing is not permitted or not possible; no device was operated
     */
    FenceOutcome fence(FenceRequest request) throws FenceRefusedException, InterruptedException;

    /**
     * Records an operator's confirmation that a node is off, for cases where no device can confirm it.
     *
     * @throws FenceRefusedException if the node is a member, or this partition is not quorate
     */
    FenceProof acknowledge(String node, String user) throws FenceRefusedException, InterruptedException;

    /**
     * Records that a node has self-fenced: it was committed to stop its resources when isolated, and the time for that
     * has elapsed.
     *
     * @param version cluster file system version up to which the node's activity has ended
     * @throws FenceRefusedException if the node is a member, or this partition is not quorate
     */
    FenceProof selfFenced(String node, String user, long version) throws FenceRefusedException, InterruptedException;

    /**
     * Records a proof if the power devices of one level all report that a node is off. Operates no device.
     *
     * @return empty if the node is on, or its state is not certain
     * @throws FenceRefusedException if the node is a member or has no device, or this partition is not quorate
     */
    default Optional<FenceProof> confirmPowerLoss(String node, String user)
            throws FenceRefusedException, InterruptedException {
        return Optional.empty();
    }

    /** Returns the latest fencing record of each node, newest first. */
    List<FenceProof> proofs();

    /**
     * Returns why this node must not start services yet: its access to storage or network has not been restored. Returns an empty string
     * if it has been, or if no device requires unfencing. Does not block.
     */
    default String unfencing() {
        return "";
    }

    /** Returns the names of the agents on this node, sorted. */
    default List<String> agents() {
        return List.of();
    }

    /**
     * Describes the agents of one name, in the order in which they are tried. May block for several seconds.
     *
     * @throws FenceRefusedException if this node has no such agent
     */
    default List<FenceAgentInfo> describe(String agent) throws FenceRefusedException, InterruptedException {
        throw new FenceRefusedException("this fencing provider cannot describe agents");
    }
}
