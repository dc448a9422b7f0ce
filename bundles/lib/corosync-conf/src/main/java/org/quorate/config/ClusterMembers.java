package org.quorate.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.node.mode.PassiveMode;

/**
 * The configured nodes with their addresses, and which of them this machine is.
 *
 * @param localNodeId this node, unsigned; one of the nodes has it; 0 in no cluster
 * @param nodes all nodes, ascending by node id as an unsigned number; only the local one where the file has no nodelist
 */
public record ClusterMembers(int localNodeId, List<ResolvedNode> nodes) {
    /** Takes a copy of the nodes. */
    public ClusterMembers {
        nodes = List.copyOf(nodes);
    }

    /**
     * A node with its addresses.
     *
     * @param nodeId unsigned; 0 in no cluster
     * @param name its name, else its {@code ring0_addr}
     * @param votes in the quorum
     * @param addresses by link number; resolved
     */
    public record ResolvedNode(int nodeId, String name, int votes, SortedMap<Integer, InetSocketAddress> addresses) {
        /** Takes a copy of the addresses. */
        public ResolvedNode {
            addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        }
    }

    /**
     * Resolves all names and finds the local node: by the name if one is given, else by an address of this machine.
     *
     * @param localName {@code name} or {@code ring0_addr} of an entry of the nodelist
     * @throws ConfigurationException with every name that does not resolve and whatever else stands in the way
     */
    public static ClusterMembers resolve(
            ClusterConfig config, Optional<String> localName, NameResolver resolver, LocalAddresses local)
            throws ConfigurationException {
        return resolve(config, localName, resolver, local, _ -> false);
    }

    /**
     * Resolves as {@link #resolve(ClusterConfig, Optional, NameResolver, LocalAddresses)} does, but accepts addresses of the local node
     * that are not configured on this machine yet. Without a name, at least one address must exist to identify the node.
     *
     * @param mayBeMissing selects the addresses that need not exist
     * @throws ConfigurationException with all problems
     */
    public static ClusterMembers resolve(
            ClusterConfig config,
            Optional<String> localName,
            NameResolver resolver,
            LocalAddresses local,
            Predicate<InetAddress> mayBeMissing)
            throws ConfigurationException {
        return config.nodes().isEmpty()
                ? new LoneMember(config, local).resolve(localName)
                : new MemberResolution(config, resolver, local).resolve(localName, mayBeMissing);
    }

    /** The local entry of the nodes. */
    public ResolvedNode local() {
        return nodes.stream()
                .filter(node -> node.nodeId() == localNodeId)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the local node is not among the nodes"));
    }

    /**
     * What to tell an operator whose node was removed from the cluster.
     *
     * @param where the configuration that lacks this node, and its version, unsigned
     */
    public String removal(String where, long version) {
        return "node " + local().name() + " was removed from the cluster: " + where
                + " has not listed it since version "
                + Long.toUnsignedString(version)
                + (PassiveMode.isBelowProxmox()
                        ? "; reinstall it, or separate it as the manual of Proxmox VE describes"
                        : "; to join again, run 'pvecm add HOST --force' here, which renames the existing files; to make it standalone, run 'pvecm leave'");
    }
}
