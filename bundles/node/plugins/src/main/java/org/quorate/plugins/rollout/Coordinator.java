package org.quorate.plugins.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Leads one rollout: checks on all nodes, updates them one at a time, and then commits or rolls back. Not thread safe. */
public final class Coordinator {
    /** How long to wait for the first report of a ring member. */
    static final long GATHER_MILLIS = 3_000;

    static final long CHECK_MILLIS = 600_000;
    static final long NODE_MILLIS = 180_000;

    /** How long an updated node must stay healthy before the next step. */
    static final long SETTLE_MILLIS = 1_000;

    /** How long the cluster may be without a leader that runs the singletons. */
    static final long LEADER_MILLIS = 45_000;

    private static final int PROGRESS_PERCENT = 20;

    /**
     * What to roll out.
     *
     * @param product whether the new JAR is known to be a product archive
     * @param dryRun whether to stop after the checks
     */
    public record Request(String user, Change change, boolean product, boolean dryRun) {}

    /** The phases, in order. */
    public enum Phase {
        /** Selects the participants. */
        GATHER,
        /** All participants fetch and check the JAR. */
        CHECK,
        /** One participant is being updated. */
        UPDATE,
        /** That participant is healthy, and must remain so. */
        SETTLE,
        /** All nodes are updated, and the leader must activate the cluster singletons. */
        SINGLETONS,
        /** The caller must write the change to the cluster file system and report the outcome. */
        COMMIT,
        /** The updated nodes return to the committed version, in reverse order. */
        RESTORE,
        /** The rollout has ended. */
        DONE
    }

    private final String id;
    private final Request request;
    private final Change change;
    private final Consumer<String> progress;
    private final List<Integer> participants = new ArrayList<>();
    private final List<Integer> update = new ArrayList<>();
    private final List<Integer> restore = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<String> notRestored = new ArrayList<>();

    private Set<Integer> ring = Set.of();
    private ClusterHealth health;
    private Phase phase = Phase.GATHER;
    private long since;
    private int reportedPercent;
    private String failure = "";

    /** Starts a rollout, with an id that no other rollout has. */
    public Coordinator(String id, Request request, long now, Consumer<String> progress) {
        this.id = id;
        this.request = request;
        this.change = request.change();
        this.health = new ClusterHealth(change, Map.of());
        this.since = now;
        this.progress = progress;
    }

    /** Returns the current phase. */
    public Phase phase() {
        return phase;
    }

    /** Returns the trial for this node's report. */
    public Optional<Trial> trial() {
        return phase == Phase.GATHER || phase == Phase.DONE
                ? Optional.empty()
                : Optional.of(new Trial(id, request.user(), change.name(), change.target(), update, restore));
    }

    /** Returns why the rollout failed and what state it left; meaningful when it is done. */
    public Optional<String> failure() {
        return failure.isEmpty() ? Optional.empty() : Optional.of(change.name() + ": " + failure);
    }

    /** Advances by at most one step. */
    public void step(long now, ClusterView view) {
        switch (phase) {
            case GATHER -> gather(now, view);
            case CHECK, UPDATE, SETTLE, SINGLETONS ->
                problem(view).ifPresentOrElse(problem -> fail(now, view, problem), () -> advance(now, view));
            case RESTORE -> awaitRestore(now, view);
            case COMMIT, DONE -> {}
        }
    }

    /** Reports that the change was written. */
    public void committed() {
        phase = Phase.DONE;
        progress.accept(change.name()
                + change.target()
                        .map(jar -> " " + jar.version() + " is active on ")
                        .orElse(" was removed from ")
                + update.size()
                + (update.size() == 1 ? " node" : " nodes")
                + (skipped.isEmpty() ? "" : "; not updated yet: " + String.join(", ", skipped)));
        if (change.isCanary()) {
            progress.accept(
                    "to update the other nodes, install it again without --nodes; to end the canary, run 'quorate plugin rollback "
                            + change.name() + "'");
        }
    }

    private List<Integer> targets() {
        return participants.stream().filter(change::covers).toList();
    }

    /** Reports that the change was not written and never will be. */
    public void commitRefused(long now, ClusterView view, String reason) {
        fail(now, view, "the result could not be recorded: " + reason);
    }

    /** Reports that the change may have been written. The nodes follow the file in either case. */
    public void commitUnknown(String reason) {
        phase = Phase.DONE;
        failure = "it is unknown whether the result was recorded (" + reason
                + "); all nodes converge on either the old or the new version, so check 'quorate plugin list' when the cluster is quorate";
    }

    private void gather(long now, ClusterView view) {
        var problem = problem(view)
                .or(() -> view.obstacle(view.self()).map(obstacle -> "this node " + obstacle + "; use another node"));
        if (problem.isPresent()) {
            fail(now, view, problem.get());
            return;
        }
        if (!view.reports().keySet().containsAll(view.ring()) && now - since < GATHER_MILLIS) {
            return;
        }
        ring = Set.copyOf(view.ring());
        var nodes = new TreeSet<>(ring);
        nodes.addAll(view.names().keySet());
        nodes.remove(view.self());
        nodes.removeIf(node -> !change.covers(node) && view.obstacle(node).isPresent());
        for (int node : nodes) {
            view.obstacle(node)
                    .ifPresentOrElse(
                            obstacle -> {
                                skipped.add(view.name(node));
                                progress.accept("warning: " + view.name(node) + " " + obstacle
                                        + "; it is updated when it can take part");
                            },
                            () -> participants.add(node));
        }
        participants.add(view.self()); // last, because the update may end the operator's session
        var outdated = participants.stream()
                .filter(node ->
                        !Objects.requireNonNull(view.reports().get(node)).supportsProducts())
                .toList();
        if ((request.product() || change.isCanary()) && !outdated.isEmpty()) {
            fail(
                    now,
                    view,
                    "release 0.2.0 supports neither products nor --nodes; upgrade " + names(view, outdated) + " first");
            return;
        }
        if (targets().isEmpty()) {
            fail(now, view, "none of the canaries can take part; name another node");
            return;
        }
        health = new ClusterHealth(change, Map.copyOf(view.reports()));
        progress.accept("checking "
                + change.target()
                        .map(jar -> change.name() + " " + jar.version())
                        .orElse("the removal of " + change.name())
                + " on " + names(view, participants));
        enter(Phase.CHECK, now);
    }

    private Optional<String> problem(ClusterView view) {
        if (!view.quorate()) {
            return Optional.of(view.name(view.self()) + " is not quorate");
        }
        for (var report : view.reports().entrySet()) {
            var other = report.getValue().trial().filter(trial -> !trial.id().equals(id));
            if (other.isPresent()) {
                return Optional.of("a rollout of " + other.get().name() + " is in progress on "
                        + view.name(report.getKey()) + "; try again when it has finished");
            }
        }
        if (phase != Phase.GATHER && !view.ring().equals(ring)) {
            return Optional.of("the ring membership changed from "
                    + names(view, ring.stream().sorted().toList()) + " to "
                    + names(view, view.ring().stream().sorted().toList()));
        }
        return participants.stream()
                .flatMap(node -> problemOf(view, node).map(problem -> view.name(node) + ": " + problem).stream())
                .findFirst();
    }

    private Optional<String> problemOf(ClusterView view, int node) {
        var report = view.reports().get(node);
        if (report == null) {
            return Optional.of("the node left the rollout");
        }
        if (stage(view, node) == Answer.Stage.FAILED) {
            return Optional.of(report.answer().problem());
        }
        if (stage(view, node) != Answer.Stage.HEALTHY) {
            boolean wasHealthy = update.contains(node) && (phase != Phase.UPDATE || node != update.getLast());
            return wasHealthy ? Optional.of("the plugin manager restarted") : Optional.empty();
        }
        return health.problem(node, report);
    }

    private void advance(long now, ClusterView view) {
        if (phase == Phase.CHECK) {
            awaitChecks(now, view);
        } else if (phase == Phase.SINGLETONS) {
            awaitSingletons(now, view);
        } else if (phase == Phase.SETTLE) {
            if (now - since >= SETTLE_MILLIS) {
                progress.accept(view.name(update.getLast()) + ": healthy");
                updateNext(now, view);
            }
        } else if (stage(view, update.getLast()) == Answer.Stage.HEALTHY) {
            enter(Phase.SETTLE, now);
        } else if (now - since > NODE_MILLIS) {
            fail(
                    now,
                    view,
                    view.name(update.getLast()) + " did not become healthy within " + NODE_MILLIS / 1000 + " s");
        }
    }

    private void awaitChecks(long now, ClusterView view) {
        var waiting = participants.stream()
                .filter(node -> stage(view, node) != Answer.Stage.CHECKED)
                .toList();
        if (waiting.isEmpty() && request.dryRun()) {
            describe(view);
            phase = Phase.DONE;
        } else if (waiting.isEmpty()) {
            updateNext(now, view);
        } else if (change.target()
                .filter(jar -> view.holders(jar.sha256()).isEmpty())
                .isPresent()) {
            fail(now, view, "no online node has the JAR of that version; install it from a file");
        } else if (now - since > CHECK_MILLIS) {
            fail(now, view, names(view, waiting) + " did not finish the check within " + CHECK_MILLIS / 1000 + " s");
        } else {
            int percent = waiting.stream()
                    .map(view.reports()::get)
                    .mapToInt(Report::receivedPercent)
                    .min()
                    .orElse(0);
            if (percent < 100 && percent >= reportedPercent + PROGRESS_PERCENT) {
                reportedPercent = percent;
                progress.accept("transferred " + percent + "%");
            }
        }
    }

    private void describe(ClusterView view) {
        for (int node : targets()) {
            var running = Optional.ofNullable(view.reports().get(node))
                    .flatMap(report -> report.plugin(change.name()))
                    .map(PluginState::version);
            progress.accept(view.name(node) + ": would change from " + running.orElse("none") + " to "
                    + change.target().map(Artifact::version).orElse("none"));
        }
        progress.accept("dry run: the checks passed, and nothing was changed");
    }

    private void awaitSingletons(long now, ClusterView view) {
        var leaderless = health.leaderless(view, update);
        if (!leaderless.isEmpty() && now - since <= LEADER_MILLIS) {
            return;
        }
        var stuck = leaderless.stream()
                .filter(name -> ClusterHealth.isStandbyEverywhere(view, name))
                .findFirst();
        if (stuck.isPresent()) {
            fail(
                    now,
                    view,
                    "no node activated the singletons of " + stuck.get() + " within " + LEADER_MILLIS / 1000 + " s");
            return;
        }
        if (ClusterHealth.lacksLeader(view, change.name(), update, update)) {
            progress.accept(
                    "warning: its singletons were not tested, because no updated node is known to be the leader");
        }
        enter(Phase.COMMIT, now);
    }

    private void updateNext(long now, ClusterView view) {
        var targets = targets();
        if (update.size() == targets.size()) {
            enter(Phase.SINGLETONS, now);
            return;
        }
        update.add(targets.get(update.size()));
        progress.accept(view.name(update.getLast()) + ": updating (" + update.size() + " of " + targets.size() + ")");
        enter(Phase.UPDATE, now);
    }

    private void fail(long now, ClusterView view, String problem) {
        if (update.isEmpty()) {
            failure = problem + "; nothing was changed";
            phase = Phase.DONE;
        } else {
            failure = problem;
            progress.accept("rolling back: " + problem);
            restoreNext(now);
        }
    }

    private void restoreNext(long now) {
        if (update.isEmpty()) {
            failure += notRestored.isEmpty()
                    ? "; all nodes were rolled back"
                    : "; the rollback is not confirmed on " + String.join(", ", notRestored)
                            + " and continues there, so check 'quorate plugin list'";
            phase = Phase.DONE;
        } else {
            restore.add(update.removeLast());
            enter(Phase.RESTORE, now);
        }
    }

    private void awaitRestore(long now, ClusterView view) {
        int node = restore.getLast();
        var report = view.reports().get(node);
        if (stage(view, node) == Answer.Stage.RESTORED) {
            progress.accept(view.name(node) + ": rolled back");
        } else if (report != null && stage(view, node) == Answer.Stage.NOT_RESTORED) {
            notRestored.add(view.name(node));
            progress.accept(
                    view.name(node) + ": rollback failed: " + report.answer().problem());
        } else if (report == null || now - since > NODE_MILLIS) {
            notRestored.add(view.name(node));
            progress.accept(view.name(node) + ": no answer; the node rolls back by itself");
        } else {
            return;
        }
        restoreNext(now);
    }

    private Answer.Stage stage(ClusterView view, int node) {
        var report = view.reports().get(node);
        return report != null && report.answer().trial().equals(id)
                ? report.answer().stage()
                : Answer.Stage.WAITING;
    }

    private void enter(Phase next, long now) {
        phase = next;
        since = now;
    }

    private static String names(ClusterView view, List<Integer> nodes) {
        return nodes.stream().map(view::name).collect(Collectors.joining(", "));
    }
}
