package org.quorate.guest;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Runs the backup jobs of {@code jobs.cfg}. The caller must have authorized each operation. An OSGi service; thread safe. */
@ProviderType
public interface BackupSchedule {
    /**
     * The state of one guest in one job.
     *
     * @param state {@code running}, {@code queued}, {@code failed}, {@code overdue}, {@code ok}, or {@code new} before the first backup
     * @param error why the last backup failed; empty if it did not
     */
    record Status(
            String job,
            long guest,
            String node,
            String state,
            Optional<Instant> lastSuccess,
            Optional<Instant> lastTry,
            Optional<String> error) {}

    /** Lists the guests of all jobs, on all nodes. Needs no quorum. */
    List<Status> status() throws GuestException;

    /** Lets each node that is online back up its guests of a job as soon as possible, even if the job is disabled. Needs quorum. */
    void runNow(String job) throws GuestException, InterruptedException;
}
