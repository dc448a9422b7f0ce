package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.quorum.disk.lease.DiskRules;
import org.quorate.spi.command.Table;

/**
 * What one node needs from {@code corosync.conf} to use the disk.
 *
 * @param place the file and line that name the disk
 */
record DiskSettings(
        QuorumDiskOptions options, DiskRules rules, String cluster, Map<Integer, String> names, String place) {
    /** Returns empty without a disk, and on a node that is no longer in the nodelist. */
    static Optional<DiskSettings> of(ClusterConfig cluster, int self) {
        return QuorumDiskOptions.of(cluster)
                .filter(options -> options.slots().containsKey(self))
                .map(options -> {
                    var voters = new HashMap<Integer, DiskRules.Voter>();
                    var names = new HashMap<Integer, String>();
                    for (var node : cluster.nodes()) {
                        voters.put(
                                node.nodeId(),
                                new DiskRules.Voter(options.slots().getOrDefault(node.nodeId(), 0), node.votes()));
                        if (!node.name().isEmpty()) {
                            names.put(node.nodeId(), node.name());
                        }
                    }
                    var rules = new DiskRules(
                            self, voters, options.timeoutMillis(), options.syncTimeoutMillis(), options.startAlone());
                    return new DiskSettings(
                            options,
                            rules,
                            cluster.clusterName(),
                            Map.copyOf(names),
                            "corosync.conf:" + options.line());
                });
    }

    String diskName() {
        return options.device().orElseGet(() -> "with label " + options.label().orElse(""));
    }

    String nodeName(int node) {
        return names.getOrDefault(node, "node " + Integer.toUnsignedString(node));
    }

    /** Returns the next settings, but with the disk of these. */
    DiskSettings withRulesOf(DiskSettings next) {
        return new DiskSettings(options, next.rules, cluster, next.names, place);
    }

    /** Returns whether both settings select the disk in the same way. */
    boolean selectsLike(DiskSettings other) {
        return options.device().equals(other.options.device())
                && options.label().equals(other.options.label())
                && options.id().equals(other.options.id())
                && cluster.equals(other.cluster);
    }

    /** Returns the header if it is that of the configured disk. */
    DiskHeader check(String device, Optional<DiskHeader> found) throws IOException {
        var header = found.filter(any -> !any.equals(DiskHeader.RELEASED))
                .orElseThrow(
                        () -> refused(device, "is not a quorum disk", "correct the path, or run 'pvecm qdisk setup'"));
        if (!header.cluster().equals(cluster)) {
            throw refused(
                    device, "belongs to the cluster " + Table.printable(header.cluster()), "name this cluster's disk");
        }
        if (options.label().filter(label -> !label.equals(header.label())).isPresent()) {
            throw refused(device, "has the label " + Table.printable(header.label()), "correct the path or the label");
        }
        if (options.id().filter(id -> !id.equals(header.id().toString())).isPresent()) {
            throw refused(device, "is another quorum disk, with id " + header.id(), "attach the configured disk");
        }
        return header;
    }

    IOException refused(String subject, String problem, String remedy) {
        return new IOException(place + ": " + subject + " " + problem + "; " + remedy);
    }
}
