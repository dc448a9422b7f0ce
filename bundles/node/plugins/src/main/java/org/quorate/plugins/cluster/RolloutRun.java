package org.quorate.plugins.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.rollout.Change;
import org.quorate.plugins.rollout.Coordinator;
import org.quorate.threads.Supervised;
import org.quorate.tree.TreeException;

/** Drives one {@link Coordinator} on its own thread, so that the rollout does not depend on the caller's session. */
final class RolloutRun {
    private static final Duration POLL = Duration.ofMillis(50);

    private final Participant participant;
    private final CommittedState committed;
    private final Change change;
    private final Coordinator coordinator;

    /** Lines of progress; an empty element follows the last. */
    private final LinkedBlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

    private volatile Optional<String> failure;

    RolloutRun(Participant participant, CommittedState committed, Coordinator.Request request, Consumer<String> audit) {
        this.participant = participant;
        this.committed = committed;
        this.change = request.change();
        this.failure = Optional.of(
                change.name()
                        + ": the plugin manager stopped during the rollout; the nodes converge by themselves, so check 'quorate plugin list'");
        this.coordinator = new Coordinator(UUID.randomUUID().toString(), request, Participant.now(), line -> {
            audit.accept(line);
            lines.add(Optional.of(line));
        });
    }

    /** Starts the rollout. The callback receives the failure, if any, before {@link #await} returns. */
    void start(Consumer<Optional<String>> finished) {
        Thread.ofVirtual().name("quorate-rollout").start(Supervised.logged(() -> {
            try {
                drive();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                participant.coordinate(Optional.empty());
                try {
                    finished.accept(failure);
                } finally {
                    lines.add(Optional.empty());
                }
            }
        }));
    }

    void await(Consumer<String> progress) throws PluginException, InterruptedException {
        for (var line = lines.take(); line.isPresent(); line = lines.take()) {
            progress.accept(line.get());
        }
        if (failure.isPresent()) {
            throw new PluginException(failure.get());
        }
    }

    private void drive() throws InterruptedException {
        while (!participant.isClosed()) {
            coordinator.step(Participant.now(), participant.view());
            if (coordinator.phase() == Coordinator.Phase.COMMIT) {
                commit();
            }
            if (coordinator.phase() == Coordinator.Phase.DONE) {
                failure = coordinator.failure();
                return;
            }
            participant.coordinate(coordinator.trial());
            Thread.sleep(POLL);
        }
    }

    private void commit() throws InterruptedException {
        try {
            committed.commit(change);
            coordinator.committed();
        } catch (PluginException | TreeException e) {
            if (e instanceof TreeException failed && failed.mayHaveBeenApplied()) {
                coordinator.commitUnknown(String.valueOf(e.getMessage()));
            } else {
                coordinator.commitRefused(Participant.now(), participant.view(), String.valueOf(e.getMessage()));
            }
        }
    }
}
