package org.quorate.clusterfs.service;

import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.plan.Plan;

/** A configuration of the nodes 1 to n, with a vote each. */
record Configured(int count, String totemOptions) implements ActiveConfiguration {
    Configured(int count) {
        this(count, "");
    }

    @Override
    public ClusterMembers members() {
        return new ClusterMembers(
                1,
                IntStream.rangeClosed(1, count)
                        .mapToObj(id -> new ClusterMembers.ResolvedNode(id, "n" + id, 1, new TreeMap<>()))
                        .toList());
    }

    @Override
    public ClusterConfig cluster() {
        var nodes = IntStream.rangeClosed(1, count)
                .mapToObj("node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: 127.0.0.%1$d\n}\n"::formatted)
                .collect(Collectors.joining());
        try {
            return ClusterConfig.parse(
                    "totem {\nversion: 2\ncluster_name: test\n" + totemOptions + "\n}\nnodelist {\n" + nodes + "}\n",
                    "corosync.conf");
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void reload() {}

    @Override
    public boolean replace(String text, String name) {
        return false;
    }

    @Override
    public Plan plan(Path file) {
        throw new AssertionError("nobody asks for it");
    }

    @Override
    public List<String> refused() {
        return List.of();
    }
}
