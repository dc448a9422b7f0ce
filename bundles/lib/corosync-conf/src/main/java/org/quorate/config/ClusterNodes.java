package org.quorate.config;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Changes who belongs to the cluster, in the {@code corosync.conf} that all nodes share. A service. Calls return when this node uses
 * the change, or nothing was changed; they block meanwhile, for half a minute at most.
 */
@ProviderType
public interface ClusterNodes {
    /**
     * Adds a node. It has no vote until it is a member, and gets its votes then.
     *
     * @param node with id 0 for the lowest that is free
     * @return the configuration in use, which the new node starts with, too
     * @throws ConfigurationException with all that is wrong with it, or what stands in the way
     */
    ClusterConfig add(NodeEntry node) throws ConfigurationException, InterruptedException;

    /**
     * The same, also for one that was added before and has not come: whoever was interrupted tries again.
     *
     * @throws ConfigurationException as above, and if it has come already
     */
    ClusterConfig addAgain(NodeEntry node) throws ConfigurationException, InterruptedException;

    /**
     * The same for a machine that joins by itself. It is taken back if it has not come within some minutes, nor is {@linkplain #expect expected}.
     *
     * @throws ConfigurationException as above
     */
    ClusterConfig invite(NodeEntry node) throws ConfigurationException, InterruptedException;

    /**
     * A machine that joins can write its files, and will come however late that is.
     *
     * @return the configuration in use, which it starts with
     * @throws ConfigurationException if there is no such node, as it took too long
     */
    ClusterConfig expect(String name) throws ConfigurationException, InterruptedException;

    /**
     * What {@link #addAgain} would say to a node at this moment; nothing is changed.
     *
     * @throws ConfigurationException with all that is wrong with it, or what stands in the way
     */
    void check(NodeEntry node) throws ConfigurationException;

    /**
     * Removes another node, whether it runs or not.
     *
     * @return the configuration in use
     * @throws ConfigurationException if it cannot be removed
     */
    ClusterConfig remove(String name) throws ConfigurationException, InterruptedException;

    /**
     * Takes back a node that was added and has not come yet.
     *
     * @return the configuration in use
     * @throws ConfigurationException if it is a member or was one, or there is no such node
     */
    ClusterConfig takeBack(String name) throws ConfigurationException, InterruptedException;
}
