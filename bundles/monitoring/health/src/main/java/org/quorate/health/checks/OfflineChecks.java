package org.quorate.health.checks;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.ClusterMembers;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.TotemOptions;
import org.quorate.health.Finding;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.LinkMatrix;

/** Applies the rules of a node's checks to a state that was read from corosync and pmxcfs. The CLI uses it from its class path. */
public final class OfflineChecks {
    private OfflineChecks() {}

    /** Returns the findings of the check {@code quorum}. */
    public static List<Finding> quorum(QuorumStatus status, QuorumExplanation explanation) {
        return QuorumCheck.findings(status, explanation, Optional.empty());
    }

    /**
     * Returns the findings of the check {@code links}.
     *
     * @param unbound by link number: why this node cannot use its address
     */
    public static List<Finding> links(List<LinkMatrix.Row> rows, Map<Integer, String> unbound) {
        return LinkCheck.findings(rows, unbound);
    }

    /**
     * Returns the findings of the check {@code ring-network}. Blocks while it resolves the names of storage servers.
     *
     * @param files the contents of the cluster file system by path
     */
    public static List<Finding> ringNetwork(
            ClusterMembers members, TotemOptions totem, InetAddress management, Map<String, byte[]> files) {
        var network = new SharedNetwork(
                path -> files.getOrDefault(path, new byte[0]),
                directory -> files.keySet().stream().anyMatch(path -> path.startsWith(directory + "/")),
                LocalAddresses.system()::interfaces,
                NameResolver.system()::resolve);
        return network.findings(members, totem, management);
    }
}
