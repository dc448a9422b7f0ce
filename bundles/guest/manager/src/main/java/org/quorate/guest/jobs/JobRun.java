package org.quorate.guest.jobs;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.jobs.core.Progress;
import org.quorate.tasks.Cancellation;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Backs up the queued guests of one job on this node, one after the other. A guest stays queued until its outcome is recorded, so the next process or
 * the guest's next node continues a run that has ended early.
 *
 * @param closing returns whether the bundle is stopping, which is no failure of a backup
 */
record JobRun(
        ClusterTree tree,
        JobHost host,
        Coverage coverage,
        ProgressStore store,
        Outcomes outcomes,
        InstantSource clock,
        Postponements postponements,
        BooleanSupplier closing) {
    private static final System.Logger LOG = System.getLogger(JobRun.class.getName());
    private static final int MAX_NAMED_FAILURES = 5;

    /**
     * Performs the run in its task.
     *
     * @throws GuestException if a backup has failed
     * @throws TreeException if the progress cannot be recorded
     */
    void perform(Coverage.Job job, List<Coverage.Guest> guests, Consumer<String> log)
            throws GuestException, TreeException, InterruptedException {
        log.accept("starting backup job " + job.id());
        job.definition().unappliedKeys().forEach(key -> log.accept("the key " + key + " has no effect"));
        var failures = new ArrayList<String>();
        int saved = 0;
        try {
            for (var guest : guests) {
                Cancellation.check();
                ClusterTree.await(tree.sync());
                var jobs = coverage.jobs();
                var current = jobs.find(job.id()).filter(each -> each.problem().isEmpty() && jobs.covers(each, guest));
                var progress = store.read(guest.id()).get(job.id());
                if (current.isEmpty()
                        || progress == null
                        || !progress.following(current.get().times(), now()).isQueued()
                        || !coverage.isInPlace(guest)) {
                    log.accept("skipping guest " + guest.id() + ", which has left this node or the run");
                    continue;
                }
                if (host.isMigrating(guest.id())) {
                    log.accept("guest " + guest.id() + " is migrating, and stays queued");
                    continue;
                }
                Optional<String> error;
                try {
                    error = attempt(current.get(), guest, progress, log);
                } catch (JobHost.CancelledException _) {
                    log.accept("guest " + guest.id() + " stays queued, because another operation cancelled its backup");
                    postponements.add(guest.id());
                    continue; // The attempt counts as an interruption, which limits the repetitions.
                }
                if (error.isPresent() && host.isMigrating(guest.id()) && coverage.isInPlace(guest)) {
                    store.update(
                            guest.id(),
                            all -> all.computeIfPresent(job.id(), (_, known) -> known.withStarts(progress.starts())));
                    log.accept("guest " + guest.id() + " has begun to migrate, and stays queued");
                    continue;
                }
                if (error.isPresent() && !coverage.isInPlace(guest)) {
                    log.accept("guest " + guest.id() + " has left this node; its backup follows it");
                    continue;
                }
                outcomes.scheduled(guest.id(), job.id(), error);
                error.ifPresent(failures::add);
                saved += error.isEmpty() ? 1 : 0;
            }
        } catch (InterruptedException e) {
            if (Cancellation.isRequested()) {
                withdraw(job, guests);
            }
            throw e;
        }
        log.accept("backed up " + saved + " of " + guests.size() + " guests");
        if (!failures.isEmpty()) {
            int others = Math.max(failures.size() - MAX_NAMED_FAILURES, 0);
            throw new GuestException(
                    Kind.FAILED,
                    String.join("; ", failures.subList(0, failures.size() - others))
                            + (others > 0 ? "; " + others + " more failures are in the log" : ""));
        }
    }

    /** Returns the error of a backup that has failed. */
    private Optional<String> attempt(Coverage.Job job, Coverage.Guest guest, Progress progress, Consumer<String> log)
            throws TreeException, JobHost.CancelledException, InterruptedException {
        if (progress.starts() >= Progress.MAX_STARTS) {
            return Optional.of("the backup of guest " + guest.id() + " was interrupted " + progress.starts()
                    + " times; check the node's log");
        }
        store.update(guest.id(), jobs -> jobs.computeIfPresent(job.id(), (_, known) -> known.started()));
        var parameters = new HashMap<>(job.definition().parameters());
        parameters.put("job-id", job.id());
        try {
            requireOpen();
            host.backUp(guest.id(), parameters, log);
            return Optional.empty();
        } catch (GuestException | RuntimeException e) {
            // An interrupt can surface as an I/O error.
            Cancellation.check();
            requireOpen();
            if (e instanceof RuntimeException) {
                LOG.log(System.Logger.Level.ERROR, "backup job " + job.id() + " failed for guest " + guest.id(), e);
            }
            return Optional.of(e instanceof GuestException ? String.valueOf(e.getMessage()) : e.toString());
        }
    }

    private void requireOpen() throws InterruptedException {
        if (closing.getAsBoolean()) {
            throw new InterruptedException("the node is stopping");
        }
    }

    /** Ends a run that an operator has stopped. Its remaining guests become overdue. */
    private void withdraw(Coverage.Job job, List<Coverage.Guest> guests) throws TreeException, InterruptedException {
        store.updateAll(guests, (guest, jobs) -> {
            if (coverage.isInPlace(guest)) {
                jobs.computeIfPresent(job.id(), (_, known) -> known.isQueued() ? known.dequeued(now()) : known);
            }
        });
    }

    private long now() {
        return clock.instant().getEpochSecond();
    }
}
