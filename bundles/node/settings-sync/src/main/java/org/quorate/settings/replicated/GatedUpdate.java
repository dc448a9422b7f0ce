package org.quorate.settings.replicated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.quorate.settings.replicated.SettingsChange.Stored;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Changes the settings of a plugin on all nodes or on none. This node tests the change before it is stored. The other nodes test it when
 * they read it, and the previous files are restored if one of them refuses.
 *
 * @param trials empty if this node has no plugin manager
 */
record GatedUpdate(StoredSettings stored, Optional<SettingsTrials> trials, ClusterStatus status, String self) {
    /** Longer than a gate with the default timeout takes. */
    private static final Duration VERDICT_TIMEOUT = Duration.ofMinutes(3);

    private static final String RESTORE_MARKERS = "priv/quorate/restoring";

    private static final Duration POLL = Duration.ofMillis(100);

    /** Applies the plan of {@link StoredSettings#update}. Returns the names of the nodes whose verdict is outstanding. */
    List<String> run(Function<Stored, List<Stored>> plan, boolean keepEmpty)
            throws BadSettingsException, TreeException, InterruptedException, IOException {
        try {
            ClusterTree.await(stored.tree().sync());
        } catch (TreeException e) {
            throw e.whileChanging("the settings of " + stored.pid());
        }
        boolean existed = stored.exists();
        var states = new ArrayList<Stored>();
        var version = new AtomicLong();
        SettingsTrials.Commit commit = () -> version.set(stored.update(
                before -> {
                    var steps = plan.apply(before);
                    states.addAll(List.of(before, steps.getLast()));
                    return steps;
                },
                keepEmpty));
        if (trials.isPresent() && covers(self)) {
            var next = plan.apply(stored.read()).getLast();
            var refusal = trials.get()
                    .testAndCommit(stored.pid(), content -> stored.edited(content, next, keepEmpty), commit);
            if (refusal.isPresent()) {
                throw refused(self, refusal.get(), "nothing was changed");
            }
        } else {
            commit.run();
        }
        var waiting = new ArrayList<String>();
        var refusal = awaitVerdicts(version.get(), waiting);
        if (refusal.isPresent()) {
            restore(states.getFirst(), states.getLast(), existed && stored.pid().contains("~"));
            throw refused(refusal.get().getKey(), refusal.get().getValue(), "the previous settings were restored");
        }
        return waiting;
    }

    /** Returns the first node that refuses, with its reason. Leaves the names of those that have not decided in {@code waiting}. */
    private Optional<Map.Entry<String, String>> awaitVerdicts(long version, List<String> waiting)
            throws InterruptedException {
        long deadline = System.nanoTime() + VERDICT_TIMEOUT.toNanos();
        while (version > 0) {
            Thread.sleep(POLL);
            waiting.clear();
            for (var node : status.nodes()) {
                var verdict = verdict(node);
                if (verdict.isPresent() && verdict.get().version() < version) {
                    waiting.add(node.name());
                } else if (verdict.isPresent() && verdict.get().refusals().containsKey(stored.pid())) {
                    return Optional.of(
                            Map.entry(node.name(), verdict.get().refusals().getOrDefault(stored.pid(), "")));
                }
            }
            if (waiting.isEmpty() || System.nanoTime() - deadline > 0) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Returns the file that exists while the previous settings of a PID are being restored. */
    static String restoreMarker(String pid) {
        return RESTORE_MARKERS + "/" + pid;
    }

    private boolean covers(String node) {
        return stored.scope().node().orElse(node).equals(node);
    }

    private Optional<Verdict> verdict(NodeValues node) {
        return node.online() && !node.name().equals(self) && covers(node.name())
                ? status.value(node.nodeId(), Verdict.KEY).flatMap(Verdict::decode)
                : Optional.empty();
    }

    /** Keeps a later change. The private file takes precedence, so only the second step has an effect. */
    private void restore(Stored before, Stored after, boolean keepEmpty)
            throws BadSettingsException, TreeException, InterruptedException {
        var tree = stored.tree();
        tree.makeFolders(RESTORE_MARKERS);
        ClusterTree.await(tree.put(restoreMarker(stored.pid()), new byte[0]));
        try {
            long version = stored.update(
                    current -> current.equals(after)
                            ? List.of(new Stored(before.open(), after.hidden()), before)
                            : List.of(),
                    keepEmpty);
            if (trials.isPresent()) {
                trials.get().decideNow();
            }
            var _ = awaitVerdicts(version, new ArrayList<>());
        } finally {
            var _ = tree.delete(restoreMarker(stored.pid()));
        }
    }

    private BadSettingsException refused(String node, String reason, String outcome) {
        return new BadSettingsException(
                node + " refused the settings of " + stored.pid() + ": " + reason + "; " + outcome);
    }
}
