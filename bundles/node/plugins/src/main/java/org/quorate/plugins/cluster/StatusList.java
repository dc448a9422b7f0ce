package org.quorate.plugins.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.plugin.PluginStatus;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.plugins.rollout.ClusterView;
import org.quorate.plugins.rollout.Entry;
import org.quorate.plugins.rollout.PluginState;
import org.quorate.plugins.rollout.Report;

/** Combines the committed state and the nodes' reports into one row per plugin and node. */
final class StatusList {
    private static final String CLUSTER = "cluster";

    private StatusList() {}

    /** Lists the rows; {@code departed} has the last reports of the nodes that have left. */
    static List<PluginStatus> of(ClusterView view, Map<String, Entry> committed, Map<Integer, Report> departed) {
        var nodes = new HashSet<>(view.names().keySet());
        nodes.addAll(view.ring());
        nodes.addAll(view.reports().keySet());
        var rows = new ArrayList<PluginStatus>();
        for (int node : nodes) {
            var report = Optional.ofNullable(view.reports().getOrDefault(node, departed.get(node)));
            var names = new HashSet<String>();
            committed.forEach((name, entry) -> entry.target(node).ifPresent(_ -> names.add(name)));
            report.ifPresent(known -> known.plugins().forEach(plugin -> names.add(plugin.name())));
            names.forEach(name -> rows.add(row(view, node, name, report, Optional.ofNullable(committed.get(name)))));
        }
        rows.sort(Comparator.comparing(PluginStatus::name).thenComparing(PluginStatus::node));
        return List.copyOf(rows);
    }

    private static PluginStatus row(
            ClusterView view, int node, String name, Optional<Report> report, Optional<Entry> entry) {
        var wanted = entry.flatMap(known -> known.target(node));
        var plugin = report.flatMap(known -> known.plugin(name))
                .orElse(new PluginState(name, "", "", "pending", CLUSTER, "", ""));
        var state = plugin.state();
        var detail = plugin.detail();
        var goal = wanted.map(jar -> "the cluster has " + jar.version()).orElse("to be removed");
        boolean current = plugin.sha256().equals(Artifact.digestOf(wanted));
        var failure = report.map(known -> known.failures().get(name));
        if (!view.reports().containsKey(node) && !view.ring().contains(node)) {
            state = "offline";
            detail = current ? "" : goal;
        } else if (!view.reports().containsKey(node)
                || (!current && view.obstacle(node).isPresent())) {
            state = "pending";
            detail = "the node " + view.obstacle(node).orElseThrow();
        } else if (failure.isPresent()) {
            state = "failed";
            detail = goal + "; " + failure.get();
        } else if (view.trial().filter(trial -> trial.name().equals(name)).isPresent()) {
            detail = detail.isEmpty() ? "rollout in progress" : detail;
        } else if (!current) {
            state = "pending";
            boolean unavailable =
                    wanted.filter(jar -> view.holders(jar.sha256()).isEmpty()).isPresent();
            detail = goal
                    + (unavailable ? ", but no online node has the JAR; install it again" : "")
                    + (detail.isEmpty() ? "" : "; " + detail);
        }
        var notes = Stream.of(
                detail,
                entry.filter(known -> known.canaries().contains(node)).isPresent() ? "canary" : "",
                state.equals("active") && plugin.singletons().equals("leading") ? "runs the singletons" : "");
        detail = notes.filter(note -> !note.isEmpty()).collect(Collectors.joining("; "));
        return new PluginStatus(name, view.name(node), plugin.version(), state, plugin.source(), detail);
    }
}
