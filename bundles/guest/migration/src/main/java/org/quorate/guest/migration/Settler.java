package org.quorate.guest.migration;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.migration.core.Answer;
import org.quorate.guest.migration.core.Decision;
import org.quorate.guest.migration.core.Facts;
import org.quorate.guest.migration.core.Facts.Owner;
import org.quorate.guest.migration.core.Phase;
import org.quorate.guest.migration.core.Rules;
import org.quorate.guest.migration.core.Step;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Finishes or rolls back this node's part in one migration: observes, asks {@link Rules}, and performs the decisions. Not thread safe. */
final class Settler {
    static final String LOCK = "migrate";

    private final Services services;
    private final Journal journal;
    private final Entry.Subject subject;
    private final @Nullable GuestHandle handle;
    private final Consumer<String> log;
    private String problem = "";

    /** Creates a settler. The handle is null if the guest has been destroyed. */
    Settler(
            Services services,
            Journal journal,
            Entry.Subject subject,
            @Nullable GuestHandle handle,
            Consumer<String> log) {
        this.services = services;
        this.journal = journal;
        this.subject = subject;
        this.handle = handle;
        this.log = log;
    }

    /** Asks the other node for its part in a migration, on the cluster network. */
    static Answer ask(Services services, Entry.Subject subject) throws InterruptedException {
        var peer = services.nodes().find(subject.peer());
        if (peer.isEmpty()) {
            return Answer.REMOVED;
        }
        if (!peer.get().online()) {
            return Answer.PENDING;
        }
        try (var channel = Channel.open(services, subject.peer(), true, Optional.empty())) {
            return channel.call(Message.of("ask").with("token", subject.token()), _ -> {})
                    .constant("answer", Answer.class);
        } catch (IOException _) {
            return Answer.PENDING;
        }
    }

    /** Returns why the guest does not run although it should; empty if there is no such problem. */
    String problem() {
        return problem;
    }

    /**
     * Advances until the migration is finished or must wait, and returns the phase. A step that fails is logged and left for a later call.
     *
     * @param answer what the other node has said before this call
     */
    Phase settle(Answer answer) throws IOException, InterruptedException {
        var entry = journal.find(subject.token()).orElseGet(() -> new Entry(subject, Phase.FINISHED));
        try {
            while (entry.phase() != Phase.FINISHED) {
                var facts = observe(entry, answer);
                var decision = Rules.next(entry.phase(), facts);
                if (decision.isEmpty()) {
                    boolean noQuorum = entry.phase().needsConfiguration() && facts.owner() == Owner.UNKNOWN;
                    if (noQuorum || entry.blocks()) {
                        postpone(entry, noQuorum ? "waiting for quorum" : "waiting for node " + subject.peer());
                    }
                    break;
                }
                entry = perform(entry, decision.get());
            }
        } catch (GuestException | StorageException e) {
            postpone(entry, Failures.describe(e));
        }
        return entry.phase();
    }

    Entry perform(Entry entry, Decision decision)
            throws GuestException, StorageException, IOException, InterruptedException {
        for (var step : decision.steps()) {
            perform(entry, step);
        }
        var next = decision.steps().contains(Step.SALVAGE) ? entry.withoutVolumes(salvaged(entry)) : entry;
        return journal.save(next.in(decision.next()));
    }

    private static List<String> salvaged(Entry entry) {
        return entry.volumes().stream()
                .filter(volume -> !entry.replicas().contains(volume))
                .toList();
    }

    private void postpone(Entry entry, String reason) throws IOException {
        if (!entry.problem().equals(reason)) {
            log.accept("the migration is unfinished on node " + services.self() + ", which keeps trying: " + reason);
            journal.save(entry.withProblem(reason));
        }
    }

    private Facts observe(Entry entry, Answer answer) throws GuestException, InterruptedException {
        var owner = Owner.UNKNOWN;
        boolean expected = false;
        if (entry.phase().needsConfiguration()) {
            try {
                ClusterTree.await(services.tree().sync());
                owner = owner();
                expected = owner == Owner.SELF && isExpected(entry);
            } catch (TreeException _) {
                owner = Owner.UNKNOWN;
            }
        }
        boolean running = (entry.phase() == Phase.COMMITTING || entry.phase() == Phase.DISCARDING)
                && services.guests()
                        .activity(subject.type().id(), subject.guest())
                        .filter(activity -> activity.state().equals("running"))
                        .isPresent();
        return new Facts(owner, expected, running, answer);
    }

    private Owner owner() throws GuestException {
        if (handle == null) {
            return Owner.OTHER;
        }
        var node = handle.node();
        if (node.equals(services.self())) {
            return Owner.SELF;
        }
        return node.equals(subject.peer()) ? Owner.PEER : Owner.OTHER;
    }

    private boolean isExpected(Entry entry) throws TreeException, GuestException {
        var file = services.tree().entry(subject.type().path(services.self(), subject.guest()));
        if (entry.phase() != Phase.PREPARED) {
            return file.version() == entry.proof();
        }
        return isLocked() && services.tree().writer(file.inode()).equals(OptionalInt.of((int) entry.proof()));
    }

    private boolean isLocked() throws GuestException {
        return handle != null && LOCK.equals(handle.settings().get("lock"));
    }

    private void perform(Entry entry, Step step) throws GuestException, StorageException, InterruptedException {
        switch (step) {
            case RESUME -> resume();
            case STOP -> stop();
            case START -> start();
            case UNLOCK -> unlock(entry);
            case FREE -> {
                for (var volume : entry.volumes()) {
                    services.volumes().free(volume);
                    log.accept("deleted " + volume + " on node " + services.self());
                }
            }
            case SALVAGE -> {
                for (var volume : salvaged(entry)) {
                    log.accept("node " + subject.peer() + " has not completed the migration, so node " + services.self()
                            + " keeps its copy " + volume
                            + ", which may be outdated; delete it if the original still exists");
                }
            }
            case KEEP -> {
                if (!entry.volumes().isEmpty()) {
                    log.accept("node " + subject.peer() + " has not confirmed its copies, so node " + services.self()
                            + " keeps " + String.join(", ", entry.volumes()) + "; check which disks the guest needs");
                }
            }
            case RETAIN_REPLICAS, DROP_REPLICAS, RESTORE_REPLICAS -> updateReplicas(entry, step);
        }
    }

    private void resume() throws GuestException, InterruptedException {
        if (!subject.live()) {
            return;
        }
        services.live(subject.type()).keep(subject.guest(), subject.run());
        if (services.guests().activity(subject.type().id(), subject.guest()).isEmpty()) {
            report(subject.label() + " has no process on node " + services.self() + "; start it again");
        }
    }

    private void stop() throws GuestException, InterruptedException {
        if (subject.live()) {
            services.live(subject.type()).discard(subject.guest());
        }
        if (handle != null) {
            handle.shutdown(Duration.ZERO, true, _ -> {}); // also deactivates the volumes
        }
    }

    private void start() throws GuestException, InterruptedException {
        if (handle == null || subject.live() || !subject.run()) {
            return;
        }
        var obstacle = services.guests().staleCopyObstacle(subject.guest());
        if (obstacle.isPresent()) {
            throw new GuestException(GuestException.Kind.CONFLICT, obstacle.get());
        }
        try {
            handle.start(log);
        } catch (GuestException e) {
            if (!services.tree().status().quorate()) {
                throw e;
            }
            report(subject.label() + " did not start on node " + services.self() + ": " + e.getMessage());
        }
    }

    private void report(String text) {
        if (!text.equals(problem)) {
            problem = text;
            log.accept(text);
        }
    }

    private void unlock(Entry entry) throws GuestException, InterruptedException {
        var changes = new HashMap<>(entry.restore());
        if (isLocked()) {
            changes.put("lock", "");
        }
        if (handle != null && !changes.isEmpty()) {
            handle.update(changes);
        }
    }

    private void updateReplicas(Entry entry, Step step) throws StorageException, InterruptedException {
        var replicas = services.replicas().get();
        for (var volume : entry.replicas()) {
            if (step == Step.RETAIN_REPLICAS) {
                if (replicas.isPresent()) {
                    replicas.get().retained(subject.guest(), volume);
                }
                log.accept("kept " + volume + " on node " + services.self() + " as a replica");
            } else if (replicas.isEmpty()) {
                throw new StorageException("the replica " + volume + " needs the bundle for storage replication");
            } else if (step == Step.DROP_REPLICAS) {
                replicas.get().replaced(subject.guest(), volume);
            } else {
                replicas.get().restore(subject.guest(), volume);
            }
        }
    }
}
