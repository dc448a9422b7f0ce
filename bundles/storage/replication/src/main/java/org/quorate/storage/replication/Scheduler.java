package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.storage.StorageException;
import org.quorate.threads.JobScheduler;
import org.quorate.tree.TreeException;

/** Follows {@code replication.cfg} and starts the runs that are due. One thread calls {@link #tick} and {@link #stop}. */
final class Scheduler {
    private final Site site;
    private final InstantSource clock;
    private final JobRunner runner;
    private final Predicate<String> online;
    private final Path directory;
    private final Map<String, LocalJob> jobs = new ConcurrentHashMap<>();
    private final JobScheduler<LocalJob> runs;
    private final Set<String> released = new HashSet<>();

    Scheduler(Site site, InstantSource clock, Predicate<String> online, Consumer<Occurrence> events) {
        this.site = site;
        this.clock = clock;
        this.online = online;
        runner = new JobRunner(site, clock, events);
        runs = new JobScheduler<>(runner);
        directory = site.store().state().resolve("replication/jobs");
    }

    /** Returns the jobs as of the last {@link #refresh}. */
    List<LocalJob> jobs() {
        return jobs.values().stream()
                .sorted(Comparator.comparingInt(
                        job -> job.definition().section().line()))
                .toList();
    }

    Optional<LocalJob> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    /** Reads the jobs of this node's guests, and returns those whose {@code source} is another node. Any thread may call this. */
    synchronized List<ReplicationConfig.Job> refresh() throws TreeException {
        var local = new HashSet<String>();
        var moved = new ArrayList<ReplicationConfig.Job>();
        if (site.tree().has(ReplicationConfig.FILE)) {
            var config = site.config();
            for (var job : config.jobs()) {
                var type = site.owned(job.guest());
                if (type.isEmpty()) {
                    continue;
                }
                var obstacle = Obstacle.foreign(site, type.get(), job.guest());
                if (obstacle.isEmpty() && !job.changesOn(site.self()).isEmpty()) {
                    moved.add(job);
                    obstacle = Optional.of(new Obstacle("the job has not followed its guest to this node yet", false));
                } else if (obstacle.isEmpty() && job.removal().isEmpty()) {
                    obstacle = Obstacle.of(site, config, job, type.get());
                }
                local.add(job.id());
                var known = jobs.get(job.id());
                if (known == null || !known.definition().target().equals(job.target())) {
                    known = new LocalJob(job, directory, clock);
                    jobs.put(job.id(), known);
                }
                known.update(job, obstacle);
            }
        }
        jobs.keySet().retainAll(local);
        return moved;
    }

    void tick() throws IOException, TreeException, StorageException, InterruptedException {
        if (site.isRenaming()) {
            return;
        }
        var moved = refresh();
        runs.supervise(this::objection);
        jobs.values()
                .forEach(job -> job.observeTarget(online.test(job.definition().target())));
        if (!site.tree().status().quorate()) {
            return;
        }
        try {
            for (var job : moved) {
                follow(job);
            }
        } finally {
            if (!moved.isEmpty()) {
                refresh();
            }
            startDue();
        }
        cleanUp();
    }

    private Optional<String> objection(LocalJob running) {
        var job = running.definition();
        if (!running.equals(jobs.get(job.id())) || !running.isRunnable()) {
            return Optional.of("the job was changed, or its guest has moved, during the run");
        }
        return online.test(job.target()) || job.removal().equals(Optional.of("local"))
                ? Optional.empty()
                : Optional.of("node " + job.target() + " is offline");
    }

    /** Makes this node the source of a job. If it was the target, the job reverses. */
    private void follow(ReplicationConfig.Job job) throws TreeException, InterruptedException {
        try {
            boolean written = site.tree().update(ReplicationConfig.FILE, content -> {
                var config = ReplicationConfig.parse(content);
                var current = config.find(job.id())
                        .filter(_ -> site.owned(job.guest()).isPresent());
                return current.isPresent() ? config.with(job.id(), current.get().changesOn(site.self())) : content;
            });
            if (written && job.target().equals(site.self())) {
                var reversed = site.config().find(job.id()).orElse(job);
                runner.record(
                        reversed,
                        "reversed",
                        Severity.INFO,
                        "now copies from " + site.self() + " to " + reversed.target());
            }
        } catch (FormatException e) {
            find(job.id()).ifPresent(local -> local.log("cannot update the job: " + e.getMessage()));
        }
    }

    private void startDue() {
        var now = clock.instant();
        var due = jobs().stream()
                .filter(job -> job.next(now).filter(time -> !time.isAfter(now)).isPresent())
                .filter(job -> !site.store().hasSnapshot(job.definition().guest()))
                .sorted(Comparator.comparing(job -> job.status().lastTry().orElse(Instant.EPOCH)))
                .toList();
        runs.start(due);
    }

    /** Releases what QEMU holds for jobs that do not run, and deletes the state of those that have left this node. */
    private void cleanUp() throws IOException, StorageException, InterruptedException {
        for (var name : StateFile.names(directory)) {
            if (!name.matches(ReplicationConfig.ID)) {
                continue;
            }
            long guest = Long.parseLong(name.substring(0, name.indexOf('-')));
            var job = jobs.get(name);
            if (runs.uses(guest)) {
                continue;
            }
            if (job == null) {
                Files.deleteIfExists(directory.resolve(name + ".log"));
                Files.delete(directory.resolve(name));
                site.store().images().release(guest, name);
            } else if (job.wasInterrupted() && released.add(name)) {
                site.store().images().release(guest, name);
            }
        }
    }

    /** Waits for the runs that have been started. */
    void await(Duration timeout) throws InterruptedException {
        runs.await(timeout);
    }

    void stop() throws InterruptedException {
        runs.stop();
    }
}
