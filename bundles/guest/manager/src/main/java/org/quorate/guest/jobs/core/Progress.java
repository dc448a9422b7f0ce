package org.quorate.guest.jobs.core;

/**
 * What one job has done for one guest. The guest's node advances it, whichever node that is.
 *
 * @param schedule the schedule to which the times refer
 * @param since the next scheduled time after this one must bring a successful backup
 * @param served no scheduled time up to this one starts a backup
 * @param request the last request for an immediate run that was accepted, in milliseconds
 * @param queued since when a backup has been waiting or running; 0 if none is
 * @param starts how often that backup has been started
 */
public record Progress(String schedule, long since, long served, long request, long queued, int starts, Result result) {
    /** How late a node may notice a scheduled time or a request. This bridges a restart or a short loss of quorum. */
    public static final long GRACE_SECONDS = 10 * 60;

    /** A backup that ends the node's process must not be repeated forever. */
    public static final int MAX_STARTS = 3;

    private static final long OVERDUE_SECONDS = 30 * 60;
    private static final long MAX_QUEUED_SECONDS = 24 * 3600;

    /** After a smaller step back of the clock, no time is served twice. After a larger one, waiting would suspend the backups. */
    private static final long MAX_STEP_SECONDS = 3600;

    /**
     * The outcome of the last backups. A time of 0 means never.
     *
     * @param error empty if the last backup succeeded
     */
    public record Result(long lastSuccess, long lastTry, String error) {}

    /** Returns the progress of a guest that a job covers from a time on. */
    public static Progress initial(Timetable times, long now) {
        return new Progress(times.schedule(), now, now, 0, 0, 0, new Result(0, 0, ""));
    }

    /** Begins again if the schedule has changed, so that its earlier times are not missed. Disabling a job withdraws a queued backup. */
    public Progress following(Timetable times, long changed) {
        if (schedule.equals(times.schedule())) {
            return this;
        }
        var restarted = new Progress(times.schedule(), changed, changed, request, queued, starts, result);
        return times.schedule().isEmpty() ? restarted.dequeued(changed) : restarted;
    }

    /**
     * Queues a backup if a scheduled time has come, or if one was requested.
     *
     * @param requested the time of the job's last request, in milliseconds; 0 if there is none
     * @param horizon earlier times and requests have been missed
     */
    public Progress advanced(Timetable times, long requested, long horizon, long now) {
        var current = following(times, now).notAfter(now);
        long from = times.repeatsMissed() ? current.served : Math.max(current.served, horizon);
        boolean isRequested =
                requested != request && requested / 1000 >= horizon && requested / 1000 <= now + GRACE_SECONDS;
        if (!isRequested && (current.isQueued() || times.after(from) > now)) {
            return current;
        }
        return new Progress(
                current.schedule,
                current.since,
                current.served,
                isRequested ? requested : request,
                current.isQueued() ? current.queued : now,
                current.starts,
                result);
    }

    private Progress notAfter(long now) {
        return Math.max(since, served) <= now + MAX_STEP_SECONDS
                ? this
                : new Progress(schedule, Math.min(since, now), now, request, Math.min(queued, now), starts, result);
    }

    /** Returns whether a backup is waiting or running. */
    public boolean isQueued() {
        return queued != 0;
    }

    /** Counts a start of the queued backup. */
    public Progress started() {
        return withStarts(starts + 1);
    }

    /** Replaces the number of starts, to take back one that does not count. */
    public Progress withStarts(int count) {
        return new Progress(schedule, since, served, request, queued, count, result);
    }

    /** Ends the queued backup. The scheduled times that have passed meanwhile are skipped. */
    public Progress dequeued(long now) {
        return new Progress(schedule, since, Math.max(now, Math.max(served, queued)), request, 0, 0, result);
    }

    /** Records the outcome of any backup to the job's target. The error is empty after a success. */
    public Progress ended(String error, long now) {
        var outcome = new Result(error.isEmpty() ? now : result.lastSuccess(), now, error);
        return new Progress(schedule, error.isEmpty() ? now : since, served, request, queued, starts, outcome);
    }

    /**
     * Returns whether a scheduled backup is late. One that waits in a run has until the job's next time, but at most a day.
     *
     * @param online whether the guest's node is online
     */
    public boolean isOverdue(Timetable times, boolean online, long now) {
        long due = times.after(since);
        long deadline = isQueued() && online ? Math.min(times.after(due), due + MAX_QUEUED_SECONDS) : due;
        return now > deadline + OVERDUE_SECONDS;
    }
}
