package org.quorate.guest.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.events.Occurrence;
import org.quorate.guest.BackupSchedule;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.jobs.core.Progress;
import org.quorate.health.Finding;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.threads.JobScheduler;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Queues the backups of this node's guests, and starts the runs. One thread calls {@link #round}. */
public final class BackupScheduler implements BackupSchedule {
    private static final System.Logger LOG = System.getLogger(BackupScheduler.class.getName());

    /** The pause after a run that could not record its progress, or could not start its task. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** The queued guests of a job, and since when the first one has waited. */
    private record Batch(Coverage.Job job, List<Coverage.Guest> guests, long since) {}

    private final String self;
    private final ClusterTree tree;
    private final JobHost host;
    private final InstantSource clock;
    private final Coverage coverage;
    private final ProgressStore store;
    private final BackupSurvey survey;
    private final JobRun jobRun;
    private final Postponements postponements;
    private final JobScheduler<Batch> runs = new JobScheduler<>(new Runner());
    private final Set<String> running = new HashSet<>();

    private String previousJobs = "";
    private Set<Long> previousOrphans = Set.of();

    /** When the last round that brought the progress up to date began and ended, in seconds since the epoch. */
    private long previousStart;

    private long previousEnd;
    private volatile Instant lastObstacle = Instant.EPOCH;
    private volatile List<Finding> findings = List.of();
    private volatile boolean closing;

    /** Starts no thread. {@code zone} applies to schedules without {@code UTC}. */
    public BackupScheduler(
            String self,
            ClusterTree tree,
            JobHost host,
            Consumer<Occurrence> events,
            InstantSource clock,
            ZoneId zone) {
        this.self = self;
        this.tree = tree;
        this.host = host;
        this.clock = clock;
        coverage = new Coverage(tree, zone);
        store = new ProgressStore(tree);
        survey = new BackupSurvey(self, tree, host, coverage, store);
        postponements = new Postponements(clock);
        jobRun = new JobRun(
                tree, host, coverage, store, new Outcomes(tree, events, clock), clock, postponements, () -> closing);
    }

    /** Does what is due. */
    public void round() throws TreeException, InterruptedException {
        running.clear();
        runs.supervise(batch -> {
            running.add(batch.job().id());
            return Optional.empty(); // A run checks its job before each guest.
        });
        var jobs = coverage.jobs();
        // An editor may be rewriting the file, and a job that seems removed would lose its progress.
        boolean settled = jobs.digest().equals(previousJobs);
        previousJobs = jobs.digest();
        if ((jobs.all().isEmpty() && store.guests().isEmpty()) || host.leavesJobsToOthers(self)) {
            findings = List.of();
            return;
        }
        long now = clock.instant().getEpochSecond();
        boolean advanced = false;
        try {
            if (settled && tree.status().quorate()) {
                advanced = advance(jobs, now);
                if (advanced) {
                    start(batches(jobs));
                }
                removeOrphans();
            }
        } finally {
            findings = survey.findings(now);
            if (advanced) {
                previousStart = now;
                previousEnd = clock.instant().getEpochSecond();
            }
        }
    }

    /** Returns the earliest time that can still start a backup. The duration of the previous round does not count against the grace. */
    private long horizon(long now) {
        long limit = now - Progress.GRACE_SECONDS;
        return previousEnd >= limit ? Math.min(previousStart, limit) : limit;
    }

    /** Brings the progress of this node's guests up to date. Returns false, and writes nothing, if the jobs were outdated. */
    private boolean advance(Coverage.Jobs jobs, long now) throws TreeException, InterruptedException {
        var requests = store.requests();
        long horizon = horizon(now);
        BiConsumer<Coverage.Guest, Map<String, Progress>> edit = (guest, known) -> {
            if (coverage.isInPlace(guest)) {
                advance(known, guest, jobs, requests, horizon, now);
            }
        };
        var outdated = new ArrayList<Coverage.Guest>();
        for (var guest : coverage.guestsOf(self)) {
            var stored = store.read(guest.id());
            var wanted = new HashMap<>(stored);
            edit.accept(guest, wanted);
            if (!wanted.equals(stored)) {
                outdated.add(guest);
            }
        }
        if (!outdated.isEmpty()) {
            ClusterTree.await(tree.sync());
            if (!coverage.jobs().digest().equals(jobs.digest())) {
                return false;
            }
            store.updateAll(outdated, edit);
        }
        return true;
    }

    /** Returns the batches that wait. */
    private List<Batch> batches(Coverage.Jobs jobs) throws TreeException {
        var queued = new HashMap<String, Map<Coverage.Guest, Long>>();
        for (var guest : coverage.guestsOf(self)) {
            store.read(guest.id()).forEach((job, progress) -> {
                if (progress.isQueued()
                        && !running.contains(job)
                        && !postponements.contains(guest.id())
                        && !host.awaitsStart(guest.id())
                        && !host.isMigrating(guest.id())) {
                    queued.computeIfAbsent(job, _ -> new HashMap<>()).put(guest, progress.queued());
                }
            });
        }
        var batches = new ArrayList<Batch>();
        for (var job : jobs.all()) {
            var waiting = queued.getOrDefault(job.id(), Map.of());
            var order = waiting.keySet().stream()
                    .sorted(Comparator.<Coverage.Guest>comparingLong(guest -> waiting.getOrDefault(guest, 0L))
                            .thenComparingLong(Coverage.Guest::id))
                    .toList();
            if (!order.isEmpty() && job.problem().isEmpty()) {
                batches.add(new Batch(job, order, waiting.getOrDefault(order.getFirst(), 0L)));
            }
        }
        return batches;
    }

    private static void advance(
            Map<String, Progress> known,
            Coverage.Guest guest,
            Coverage.Jobs jobs,
            Map<String, Long> requests,
            long horizon,
            long now) {
        var before = Map.copyOf(known);
        known.clear();
        for (var job : jobs.all()) {
            // A guest that has left the job's node keeps no progress; an invalid job may select the wrong guests.
            var progress = before.get(job.id());
            if (job.problem().isPresent() && progress != null) {
                known.put(job.id(), progress);
            } else if (job.problem().isEmpty() && jobs.covers(job, guest)) {
                var current = progress == null ? Progress.initial(job.times(), now) : progress;
                known.put(job.id(), current.advanced(job.times(), requests.getOrDefault(job.id(), 0L), horizon, now));
            }
        }
    }

    private void start(List<Batch> batches) {
        if (Duration.between(lastObstacle, clock.instant()).abs().compareTo(RETRY_DELAY) >= 0) {
            runs.start(batches.stream()
                    .sorted(Comparator.comparingLong(Batch::since))
                    .toList());
        }
    }

    /** Deletes the progress of guests that were missing in two rounds. One round can miss a guest that is moving. */
    private void removeOrphans() throws TreeException, InterruptedException {
        var orphans = new HashSet<>(store.guests());
        coverage.guests().forEach(guest -> orphans.remove(guest.id()));
        var confirmed = orphans.stream().filter(previousOrphans::contains).toList();
        previousOrphans = orphans;
        for (long guest : confirmed) {
            store.delete(guest);
        }
    }

    /** Runs a batch as a task, and waits for it. Jobs with the same target run one after the other. */
    private final class Runner implements JobScheduler.Runner<Batch> {
        @Override
        public Object resource(Batch batch) {
            return batch.job().definition().target();
        }

        @Override
        public String begin(Batch batch) {
            return "quorate-backup-" + batch.job().id();
        }

        @Override
        public void run(Batch batch, Supplier<Optional<String>> cancellation) {
            var ended = new CountDownLatch(1);
            try {
                host.startTask(log -> {
                    try {
                        jobRun.perform(batch.job(), batch.guests(), log);
                    } catch (TreeException e) {
                        lastObstacle = clock.instant();
                        throw new GuestException(
                                Kind.FAILED,
                                "backup job " + batch.job().id() + " is paused: " + e.getMessage()
                                        + "; it continues when the cluster file system is writable",
                                e);
                    } finally {
                        ended.countDown();
                    }
                });
                ended.await();
            } catch (GuestException e) {
                lastObstacle = clock.instant();
                LOG.log(
                        System.Logger.Level.WARNING,
                        "backup job {0}: {1}",
                        batch.job().id(),
                        e.getMessage());
            } catch (InterruptedException _) {
                // The bundle is stopping.
            }
        }
    }

    /** Returns the result of the last round's survey. */
    public List<Finding> findings() {
        return findings;
    }

    @Override
    public List<Status> status() throws GuestException {
        try {
            return survey.status(clock.instant().getEpochSecond());
        } catch (TreeException e) {
            throw new GuestException(Kind.FAILED, "cannot read the state of the backup jobs: " + e.getMessage(), e);
        }
    }

    @Override
    public void runNow(String id) throws GuestException, InterruptedException {
        try {
            ClusterTree.await(tree.sync());
            var job = coverage.jobs()
                    .find(id)
                    .orElseThrow(() -> new GuestException(Kind.NOT_FOUND, "backup job '" + id + "' does not exist"));
            if (job.problem().isPresent()) {
                throw new GuestException(
                        Kind.CONFLICT,
                        "backup job " + id + " cannot run: " + job.problem().get() + "; correct it in "
                                + JobsConfig.FILE);
            }
            if (host.leavesJobsToOthers(self)) {
                throw new GuestException(
                        Kind.CONFLICT,
                        "Quorate runs no backup jobs on node " + self
                                + ", because Proxmox VE runs them or the node is in local mode; use vzdump");
            }
            store.request(id, clock.millis());
        } catch (TreeException e) {
            throw new GuestException(Kind.CONFLICT, "cannot start backup job " + id + ": " + e.getMessage(), e);
        }
    }

    /** Lets the runs treat their interruption as that of the node. Call this before the tasks are interrupted. */
    public void beginStop() {
        closing = true;
    }

    /** Ends the threads that wait for the tasks. Call this after the last round. */
    public void stop() throws InterruptedException {
        runs.stop();
    }

    /** Waits for the runs that have been started. */
    void await(Duration timeout) throws InterruptedException {
        runs.await(timeout);
    }
}
