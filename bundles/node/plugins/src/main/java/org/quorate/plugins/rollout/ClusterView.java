package org.quorate.plugins.rollout;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one node knows about the cluster.
 *
 * @param ring the ids of the ring members
 * @param names the names of the configured nodes, by id
 * @param reports the last report of each node in the rollout group; always includes this node
 */
public record ClusterView(
        int self, boolean quorate, Set<Integer> ring, Map<Integer, String> names, Map<Integer, Report> reports) {
    /** Returns this node's report. */
    public Report own() {
        return Optional.ofNullable(reports.get(self)).orElseThrow();
    }

    /** Returns the name of a node, or its id if the name is not known. */
    public String name(int node) {
        return names.getOrDefault(node, "node " + Integer.toUnsignedString(node));
    }

    /** Returns the trial in progress. Competing trials count as none; their coordinators abandon them. */
    public Optional<Trial> trial() {
        var trials = reports.values().stream()
                .flatMap(report -> report.trial().stream())
                .toList();
        return trials.size() == 1 ? Optional.of(trials.getFirst()) : Optional.empty();
    }

    /** Returns the JARs that a node must have: the current and previous one of each plugin, and those on trial. */
    public Set<Artifact> needed(Map<String, Entry> committed) {
        var needed = new HashSet<Artifact>();
        committed.values().forEach(entry -> needed.addAll(entry.artifacts()));
        reports.values().forEach(report -> report.trial().flatMap(Trial::target).ifPresent(needed::add));
        return needed;
    }

    /** Returns the nodes that have a JAR, in ascending order. */
    public List<Integer> holders(String sha256) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().jars().contains(sha256))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns why a node cannot take part in a rollout; empty if it can. */
    public Optional<String> obstacle(int node) {
        var report = reports.get(node);
        if (report != null) {
            return report.safeMode() ? Optional.of("runs in safe mode") : Optional.empty();
        }
        return Optional.of(
                ring.contains(node)
                        ? "has no plugin manager (feature disabled, still starting, release 0.1.0 or corosync)"
                        : "is offline");
    }
}
