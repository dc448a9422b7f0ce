package org.quorate.fence;

import java.util.List;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** The devices that switch nodes. */
@ProviderType
public interface Fencing {
    /**
     * The ways to each node in the order in which they are tried, with what was found when they were last looked at from here.
     *
     * @throws FenceRefusedException if {@code ha/fence.cfg} cannot be used: then nothing of it is
     */
    List<FencePath> paths() throws FenceRefusedException;

    /**
     * Asks the devices for the power of nodes, and switches nothing.
     *
     * @param nodes names; all that have a device, if empty
     * @throws FenceRefusedException if {@code ha/fence.cfg} cannot be used, or has no device of one of the nodes
     */
    List<FencePath> check(Set<String> nodes) throws FenceRefusedException, InterruptedException;

    /**
     * Switches a node, by the first level of its devices that does it. Another node that switches it at the same time is waited for.
     *
     * @throws FenceRefusedException if it must not be done, or cannot: then nothing was switched
     */
    FenceOutcome fence(FenceRequest request) throws FenceRefusedException, InterruptedException;

    /**
     * Somebody has seen to it that a node is off, where no device can tell.
     *
     * @throws FenceRefusedException if the node is a member, or this partition is not quorate
     */
    FenceProof acknowledge(String node, String user) throws FenceRefusedException, InterruptedException;

    /**
     * A node has ended by itself what it ran: it had promised that for the case that it is cut off, and has had the time to.
     *
     * @param version of the tree up to which all is over that it did
     * @throws FenceRefusedException if the node is a member, or this partition is not quorate
     */
    FenceProof selfFenced(String node, String user, long version) throws FenceRefusedException, InterruptedException;

    /** The last proof of each node, the newest first. */
    List<FenceProof> proofs();
}
