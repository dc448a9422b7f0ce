package org.quorate.plugins.rollout;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges the plugins of the updated nodes. The other plugins count too, because they may depend on the one that has changed.
 *
 * @param before the reports from before the rollout; a fault that they show is not held against it
 */
record ClusterHealth(Change change, Map<Integer, Report> before) {
    private static final String LEADING = "leading";
    private static final String STANDBY = "standby";

    /** Returns why an updated node is not healthy. */
    Optional<String> problem(int node, Report report) {
        if (!report.digest(change.name()).equals(Artifact.digestOf(change.target()))) {
            return Optional.of("the plugin was replaced during the rollout");
        }
        return report.plugin(change.name())
                .filter(plugin -> change.target().isPresent() && !plugin.state().equals("active"))
                .map(plugin -> describe("the plugin", plugin))
                .or(() -> report.plugins().stream()
                        .filter(plugin -> isBroken(plugin) && wasHealthy(node, plugin.name()))
                        .findFirst()
                        .map(plugin -> describe("the plugin " + plugin.name(), plugin)));
    }

    private static String describe(String subject, PluginState plugin) {
        return subject + " is " + plugin.state() + (plugin.detail().isEmpty() ? "" : ": " + plugin.detail());
    }

    private static boolean isBroken(PluginState plugin) {
        return plugin.state().equals("faulty") || plugin.state().equals("failed");
    }

    /** The fault of a singleton moves with the leadership, so the plugin must have had none on any node. */
    private boolean wasHealthy(int node, String name) {
        return states(before, name, List.of(node)).findAny().isPresent()
                && states(before, name, before.keySet()).noneMatch(ClusterHealth::isBroken);
    }

    /** Returns the plugins whose singletons run nowhere, and are either part of the change or ran before it. */
    List<String> leaderless(ClusterView view, List<Integer> updated) {
        var led = before.values().stream()
                .flatMap(report -> report.plugins().stream())
                .filter(plugin -> plugin.singletons().equals(LEADING))
                .map(PluginState::name);
        return Stream.concat(Stream.of(change.name()), led)
                .distinct()
                .filter(name -> lacksLeader(view, name, updated, view.ring()))
                .toList();
    }

    /** Returns whether a plugin has singletons on an updated node, but none of the candidates runs them. */
    static boolean lacksLeader(ClusterView view, String name, List<Integer> updated, Collection<Integer> candidates) {
        return count(view, name, updated, STANDBY) > 0 && count(view, name, candidates, LEADING) == 0;
    }

    /** Returns whether every ring member confirms that it does not run the singletons. Release 0.2.0 does not report them. */
    static boolean isStandbyEverywhere(ClusterView view, String name) {
        return count(view, name, view.ring(), STANDBY) == view.ring().size();
    }

    private static long count(ClusterView view, String name, Collection<Integer> nodes, String role) {
        return states(view.reports(), name, nodes)
                .filter(plugin -> plugin.singletons().equals(role))
                .count();
    }

    private static Stream<PluginState> states(Map<Integer, Report> reports, String name, Collection<Integer> nodes) {
        return nodes.stream()
                .flatMap(node -> Stream.ofNullable(reports.get(node)))
                .flatMap(report -> report.plugin(name).stream());
    }
}
