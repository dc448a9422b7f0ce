package org.quorate.clusterfs.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Cluster;
import org.quorate.clusterfs.replica.Identity;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.node.NodeIdentity;

/** Reads the identity of the node and its cluster from {@code corosync.conf}. Uses the replica's lock. */
final class ConfiguredIdentity implements Identity {
    /** Matches a fencing record after which the machine may be running guests. */
    private static final Pattern STILL_ON =
            Pattern.compile("\"action\"\\s*:\\s*\"on\"|\"evidence\"\\s*:\\s*\"watchdog\"");

    private final Supplier<@Nullable ActiveConfiguration> configuration;
    private @Nullable Entry parsedFile;
    private @Nullable Cluster parsed;

    ConfiguredIdentity(Supplier<@Nullable ActiveConfiguration> configuration) {
        this.configuration = configuration;
    }

    @Override
    public String nodeName() {
        var active = configuration.get();
        return active == null ? "" : active.members().local().name();
    }

    @Override
    public OptionalInt nodeId(String name) {
        var active = configuration.get();
        if (active == null) {
            return OptionalInt.empty();
        }
        return active.members().nodes().stream()
                .filter(node ->
                        new NodeIdentity(node.nodeId(), node.name()).name().equals(name))
                .mapToInt(node -> node.nodeId())
                .findFirst();
    }

    @Override
    public OptionalInt switchedOff(Entry record) {
        return STILL_ON.matcher(new String(record.content(), UTF_8)).find()
                ? OptionalInt.empty()
                : nodeId(record.name());
    }

    @Override
    public @Nullable Cluster activeCluster() {
        var active = configuration.get();
        return active == null ? null : cluster(active.cluster());
    }

    @Override
    public @Nullable Cluster declaredIn(Tree tree) {
        var file = tree.find(Paths.CONFIGURATION);
        if (file != parsedFile) {
            parsedFile = file;
            parsed = parse(file);
        }
        return parsed;
    }

    private static @Nullable Cluster parse(@Nullable Entry file) {
        try {
            return file == null
                    ? null
                    : cluster(ClusterConfig.parse(new String(file.content(), UTF_8), Paths.CONFIGURATION));
        } catch (ConfigurationException _) {
            return null; // an invalid file identifies no cluster; its own component reports it
        }
    }

    private static Cluster cluster(ClusterConfig config) {
        return new Cluster(
                config.clusterName(),
                config.nodes().stream()
                        .collect(Collectors.toMap(NodeEntry::name, NodeEntry::nodeId, (first, _) -> first)));
    }
}
