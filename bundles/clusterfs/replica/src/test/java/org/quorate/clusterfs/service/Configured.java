package org.quorate.clusterfs.service;

import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.plan.Plan;

/** A configuration of the nodes 1 to n, with a vote each. */
record Configured(int count) implements ActiveConfiguration {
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
        throw new AssertionError("nobody asks for it");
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
