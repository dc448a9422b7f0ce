package org.quorate.config.replicated.trial;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.config.replicated.trial.TrialMessage.Abort;
import org.quorate.config.replicated.trial.TrialMessage.Running;
import org.quorate.config.replicated.trial.TrialMessage.Start;

/**
 * One node's part in a trial. Nothing is stored, so a restart reverts. A confirmation is no message of this protocol: it arrives as a
 * newer {@code corosync.conf}, and therefore also overrides a revert that it raced with.
 *
 * <p>Not thread safe. Times are nanoseconds of the node's monotonic clock, and are never compared between nodes.
 */
public final class TrialState {
    /** How a trial has ended on this node. */
    public enum Outcome {
        /** The node's file now has the text of the trial. */
        CONFIRMED,
        /** The node's file has another, newer text. */
        SUPERSEDED,
        /** The node uses its unchanged file. */
        REVERTED
    }

    /** Carries out the decisions. No method may call back into the core. */
    public interface Host {
        /** Returns the {@code config_version} of the node's file, unsigned. */
        long version();

        /** Starts to use the text without writing it, or returns why the node cannot. */
        Optional<String> load(Trial trial);

        /** Returns to the node's file. */
        void unload();

        /** Sends a message to all members, including this node. It may be lost. */
        void send(TrialMessage message);

        /** Reports the end of a trial, or that this node refused to start it. */
        void ended(Trial trial, Outcome outcome, String reason);
    }

    /**
     * The trial that this node runs.
     *
     * @param deadline when this node reverts
     * @param unproven the participants that are not members, or have not reported since they joined that they run the trial
     */
    public record Status(Trial trial, long deadline, Set<Integer> unproven) {
        /** Returns whether the deadline has passed, even if {@link #tick} has not been called yet. */
        public boolean isExpired(long now) {
            return now - deadline >= 0;
        }
    }

    private final int self;
    private final String name;
    private final Host host;
    private final Set<Integer> running = new HashSet<>();
    private @Nullable Trial trial;
    private long deadline;

    /** Creates the state of a node that has just started. */
    public TrialState(int self, String name, Host host) {
        this.self = self;
        this.name = name;
        this.host = host;
    }

    /** Returns the trial that this node runs. */
    public Optional<Status> status() {
        return Optional.ofNullable(trial)
                .map(current -> new Status(
                        current,
                        deadline,
                        current.participants().stream()
                                .filter(node -> !running.contains(node))
                                .collect(Collectors.toUnmodifiableSet())));
    }

    /** Handles a message of any node, including this one. */
    public void received(int sender, TrialMessage message, long now) {
        switch (message) {
            case Start(var next) -> start(next, now);
            case Running(long id, long base, var participants) -> {
                if (runs(id)) {
                    running.add(sender);
                } else if (sender != self && participants.contains(self) && host.version() == base) {
                    host.send(new Abort(id, name + " has restarted, reverted or missed the change"));
                }
            }
            case Abort(long id, var reason) -> {
                if (runs(id)) {
                    host.unload();
                    end(Outcome.REVERTED, reason);
                }
            }
        }
    }

    private boolean runs(long id) {
        return trial != null && trial.id() == id;
    }

    private void start(Trial next, long now) {
        if (!next.participants().contains(self)) {
            return;
        }
        var refusal = load(next).map(why -> name + " cannot use it: " + why);
        if (refusal.isPresent()) {
            host.send(new Abort(next.id(), refusal.get()));
            host.ended(next, Outcome.REVERTED, refusal.get());
        } else {
            trial = next;
            deadline = now + next.window().toNanos();
            announce();
        }
    }

    private Optional<String> load(Trial next) {
        if (trial != null) {
            return Optional.of("another change awaits confirmation");
        }
        if (host.version() != next.base()) {
            return Optional.of("it has version " + Long.toUnsignedString(host.version()) + " instead of "
                    + Long.toUnsignedString(next.base()));
        }
        return host.load(next);
    }

    private void announce() {
        if (trial != null) {
            host.send(new Running(trial.id(), trial.base(), trial.participants()));
        }
    }

    /** Handles a change of the group. A node that has joined may have restarted, so its earlier report no longer counts. */
    public void membersChanged(Set<Integer> members, Set<Integer> joined) {
        running.retainAll(members);
        running.removeAll(joined);
        if (!joined.isEmpty()) {
            announce();
        }
    }

    /** Reverts if the deadline has passed. */
    public void tick(long now) {
        if (now - deadline >= 0) {
            abort("it was not confirmed in time");
        }
    }

    /** Reverts at once, and asks the other members to do the same. Does nothing without a trial. */
    public void abort(String reason) {
        if (trial != null) {
            host.unload();
            host.send(new Abort(trial.id(), reason));
            end(Outcome.REVERTED, reason);
        }
    }

    /** Reports that the node has left the trial by loading a file with this text. Does nothing without a trial. */
    public void fileLoaded(String text) {
        if (trial == null) {
            return;
        }
        if (text.equals(trial.text())) {
            end(Outcome.CONFIRMED, "");
        } else if (host.version() == trial.base()) {
            abort(name + " has reloaded its corosync.conf");
        } else {
            var reason = "corosync.conf was changed to version " + Long.toUnsignedString(host.version());
            host.send(new Abort(trial.id(), reason)); // the change may be local to this node
            end(Outcome.SUPERSEDED, reason);
        }
    }

    private void end(Outcome outcome, String reason) {
        var ended = trial;
        trial = null;
        running.clear();
        if (ended != null) {
            host.ended(ended, outcome, reason);
        }
    }
}
