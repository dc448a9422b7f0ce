package org.quorate.plugins.rollout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what one node does next, so that it runs the trial's version while a coordinator asks for it, and the committed version
 * otherwise. The caller performs each action and reports its result before it asks for the next. Not thread safe.
 */
public final class Agent {
    /** How long a node keeps a trial version while its file system cannot synchronize. */
    static final long ISOLATION_MILLIS = 20_000;

    static final long PROBE_MILLIS = 1_000;
    static final long FIRST_RETRY_MILLIS = 5_000;
    static final long MAX_RETRY_MILLIS = 3_600_000;

    /** A blocking operation of the node. */
    public sealed interface Action {}

    /** Catches up with the cluster file system, which needs a working ring and quorum. */
    public record Sync() implements Action {}

    /** Checks whether the node would accept a JAR, or the removal of a plugin. */
    public record Check(String name, Optional<Artifact> target) implements Action {}

    /** Durably marks a plugin as unconfirmed, and then activates the trial's target. */
    public record Try(Trial trial) implements Action {}

    /** Activates the committed JAR of a plugin, or removes the plugin, and then clears its mark. */
    public record Converge(String name, Optional<Artifact> target) implements Action {}

    /** Deletes a JAR that is no longer needed. */
    public record Prune(String sha256) implements Action {}

    private record Failure(String sha256, String problem, long retryAt, long delay) {}

    private final Map<String, Failure> failures = new HashMap<>();
    private Answer answer = Answer.NONE;
    private Optional<Trial> trial = Optional.empty();

    /** The outcome of a sync, if that was the last action and the trial has not changed since. */
    private Optional<Boolean> synced = Optional.empty();

    private long lastProbe;
    private long lastHealthy;
    private boolean idle;

    /** Returns the answer for this node's report. */
    public Answer answer() {
        return answer;
    }

    /** Returns whether {@link #next} has no action until the reports or the committed state change, whatever the time and the quorum. */
    public boolean isIdle() {
        return idle;
    }

    /** Returns the failures for this node's report. */
    public Map<String, String> failures() {
        var problems = new HashMap<String, String>();
        failures.forEach((name, failure) -> problems.put(name, failure.problem()));
        return problems;
    }

    /**
     * Returns the next action, if there is one.
     *
     * @param committed the content of the local replica, read after the view
     * @param unconfirmed the plugins that {@link Try} has marked
     */
    public Optional<Action> next(long now, ClusterView view, Map<String, Entry> committed, Set<String> unconfirmed) {
        var outcome = view.trial().equals(trial) ? synced : Optional.<Boolean>empty();
        synced = Optional.empty();
        trial = view.trial();
        var id = trial.map(Trial::id).orElse("");
        if (!answer.trial().equals(id)) {
            answer = new Answer(id, Answer.Stage.WAITING, "");
        }
        idle = view.own().safeMode();
        if (idle) {
            return Optional.empty();
        }
        var step = trial.flatMap(current -> takePart(now, view, current, unconfirmed));
        if (step.isPresent()) {
            return step;
        }
        var due = due(now, view, committed, unconfirmed);
        if (due.isEmpty()) {
            idle = trial.isEmpty() && failures.isEmpty();
            return Optional.empty();
        }
        if (outcome.isEmpty() && view.quorate()) {
            return Optional.of(new Sync()); // the commit may be ordered but not yet applied here
        }
        // A replica that may be stale is good enough only to undo a trial, which may be what isolated this node.
        return due.stream()
                .filter(action -> outcome.orElse(false)
                        || (action instanceof Converge converge && unconfirmed.contains(converge.name())))
                .findFirst();
    }

    /** Reports the result of the last action, with the reason if it failed. */
    public void finished(long now, Action action, Optional<String> problem) {
        switch (action) {
            case Sync _ -> syncFinished(now, problem);
            case Check _ -> answer(problem.isEmpty() ? Answer.Stage.CHECKED : Answer.Stage.FAILED, problem.orElse(""));
            case Try attempt -> {
                failures.remove(attempt.trial().name());
                lastHealthy = now;
                lastProbe = now - PROBE_MILLIS;
                answer(problem.isEmpty() ? Answer.Stage.APPLIED : Answer.Stage.FAILED, problem.orElse(""));
            }
            case Converge(var name, var target) -> {
                var earlier = failures.remove(name);
                long delay = earlier == null ? FIRST_RETRY_MILLIS : Math.min(earlier.delay() * 4, MAX_RETRY_MILLIS);
                problem.ifPresent(reason ->
                        failures.put(name, new Failure(Artifact.digestOf(target), reason, now + delay, delay)));
            }
            case Prune _ -> {}
        }
    }

    private void syncFinished(long now, Optional<String> problem) {
        synced = Optional.of(problem.isEmpty());
        lastProbe = now;
        if (!isApplied()) {
            return;
        }
        if (problem.isEmpty()) {
            lastHealthy = now;
            answer(Answer.Stage.HEALTHY, "");
        } else if (now - lastHealthy > ISOLATION_MILLIS) {
            answer(Answer.Stage.FAILED, "the cluster file system does not synchronize: " + problem.get());
        }
    }

    private Optional<Action> takePart(long now, ClusterView view, Trial current, Set<String> unconfirmed) {
        if (current.restore().contains(view.self())) {
            var failure = failures.get(current.name());
            if (!unconfirmed.contains(current.name())) {
                answer(Answer.Stage.RESTORED, "");
            } else if (failure != null) {
                answer(Answer.Stage.NOT_RESTORED, failure.problem());
            }
            return Optional.empty();
        }
        if (answer.stage() == Answer.Stage.WAITING) {
            boolean received =
                    current.target().stream().allMatch(jar -> view.own().jars().contains(jar.sha256()));
            return received ? Optional.of(new Check(current.name(), current.target())) : Optional.empty();
        }
        if (answer.stage() == Answer.Stage.CHECKED && current.update().contains(view.self())) {
            return Optional.of(new Try(current));
        }
        return isApplied() && now - lastProbe >= PROBE_MILLIS ? Optional.of(new Sync()) : Optional.empty();
    }

    private List<Action> due(long now, ClusterView view, Map<String, Entry> committed, Set<String> unconfirmed) {
        var own = view.own();
        var names = new TreeSet<>(committed.keySet());
        names.addAll(unconfirmed);
        names.addAll(failures.keySet());
        own.plugins().forEach(plugin -> names.add(plugin.name()));
        trial.filter(current -> isApplied() && current.update().contains(view.self()))
                .ifPresent(current -> names.remove(current.name()));
        var due = new ArrayList<Action>();
        for (var name : names) {
            var target = Optional.ofNullable(committed.get(name)).flatMap(entry -> entry.target(view.self()));
            var digest = Artifact.digestOf(target);
            boolean differs = unconfirmed.contains(name) || !own.digest(name).equals(digest);
            var failure = failures.computeIfPresent(
                    name, (_, last) -> differs && last.sha256().equals(digest) ? last : null);
            if (differs
                    && (failure == null || now - failure.retryAt() >= 0)
                    && (target.isEmpty() || own.jars().contains(digest))) {
                due.add(new Converge(name, target));
            }
        }
        var obsolete = new TreeSet<>(own.jars());
        view.needed(committed).forEach(jar -> obsolete.remove(jar.sha256()));
        obsolete.forEach(digest -> due.add(new Prune(digest)));
        return due;
    }

    private boolean isApplied() {
        return answer.stage() == Answer.Stage.APPLIED || answer.stage() == Answer.Stage.HEALTHY;
    }

    private void answer(Answer.Stage stage, String problem) {
        answer = new Answer(answer.trial(), stage, problem);
    }
}
