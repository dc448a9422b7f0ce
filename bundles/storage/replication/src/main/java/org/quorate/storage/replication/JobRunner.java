package org.quorate.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.storage.StorageException;
import org.quorate.threads.JobScheduler;
import org.quorate.tree.TreeException;

/** Performs a run of a job on the calling thread, and records its outcome. An interrupt cancels the run. */
record JobRunner(Site site, InstantSource clock, Consumer<Occurrence> events) implements JobScheduler.Runner<LocalJob> {
    private static final System.Logger LOG = System.getLogger(JobRunner.class.getName());

    @Override
    public Object resource(LocalJob job) {
        return job.definition().guest();
    }

    @Override
    public String begin(LocalJob job) {
        job.begin();
        return "quorate-replication-" + job.definition().id();
    }

    @Override
    public void run(LocalJob job, Supplier<Optional<String>> cancellation) {
        var definition = job.definition();
        long start = System.nanoTime();
        try (var run = new OutgoingRun(site, definition, clock, job::log)) {
            job.log("starting the run to node " + definition.target());
            job.save();
            if (definition.removal().isPresent()) {
                remove(definition, run);
                job.end(_ -> JobState.initial(definition.target()));
                return;
            }
            var result = run.copy();
            job.log("the replicas are complete");
            if (job.end(state -> state.succeeded(result, Duration.ofNanos(System.nanoTime() - start))) > 0) {
                record(definition, "recovered", Severity.INFO, "works again");
            }
        } catch (OutgoingRun.BusyException _) {
            job.log("waiting for the end of the VM's backup");
            job.postpone();
        } catch (IOException
                | GuestException
                | StorageException
                | TreeException
                | InterruptedException
                | RuntimeException e) {
            boolean interrupted = Thread.interrupted() || e instanceof InterruptedException;
            if (interrupted && cancellation.get().isEmpty()) {
                job.end(state -> state); // The next process repeats the run.
                return;
            }
            if (e instanceof RuntimeException) {
                LOG.log(System.Logger.Level.ERROR, "replication job " + definition.id() + " failed", e);
            }
            var problem = cancellation.get().orElse(Failures.text(e));
            job.log("failed: " + problem);
            if (job.end(state -> state.failed(problem, Duration.ofNanos(System.nanoTime() - start))) == 0) {
                record(definition, "failed", Severity.WARNING, "failed: " + problem);
            }
        }
        try {
            job.save();
        } catch (IOException e) {
            job.log("cannot save the state of the job: " + Failures.text(e));
        }
    }

    private void remove(ReplicationConfig.Job job, OutgoingRun run)
            throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        if (site.owned(job.guest()).equals(Optional.of(GuestType.QEMU))) {
            site.store().images().release(job.guest(), job.id());
            if (job.removal().equals(Optional.of("full")) && !job.target().equals(site.self())) {
                run.removeReplicas();
            }
        }
        site.tree().update(ReplicationConfig.FILE, content -> {
            var config = ReplicationConfig.parse(content);
            return config.find(job.id()).flatMap(ReplicationConfig.Job::removal).isPresent()
                    ? config.without(job.id())
                    : content;
        });
        record(job, "removed", Severity.INFO, "was removed");
    }

    void record(ReplicationConfig.Job job, String name, Severity severity, String text) {
        events.accept(Occurrence.of("replication." + name, severity, "replication job " + job.id() + " " + text)
                .with("job", job.id())
                .with("guest", job.guest())
                .with("target", job.target()));
    }
}
