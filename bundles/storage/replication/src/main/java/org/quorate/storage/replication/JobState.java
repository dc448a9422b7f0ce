package org.quorate.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.pve.formats.CalendarEvent;

/**
 * The outcome of a job's runs on this node. Times are seconds since the epoch, and 0 means never.
 *
 * @param unfinished whether a run has begun and not ended; after a restart of the node, it is repeated at once
 */
record JobState(
        String target,
        long lastSync,
        long lastTry,
        int failures,
        long millis,
        long bytes,
        String error,
        boolean unfinished) {
    /** The first delay is short, because a brief membership change can fail a run without the scheduler seeing the target offline. */
    private static final List<Duration> RETRY_DELAYS = List.of(
            Duration.ofSeconds(30),
            Duration.ofMinutes(5),
            Duration.ofMinutes(10),
            Duration.ofMinutes(15),
            Duration.ofMinutes(30));

    static JobState initial(String target) {
        return new JobState(target, 0, 0, 0, 0, 0, "", false);
    }

    /** Treats a damaged file as that of a new job, because it holds nothing that the replicas depend on. */
    static JobState read(StateFile file) {
        try {
            var values = file.read();
            return new JobState(
                    values.getProperty("target", ""),
                    Long.parseLong(values.getProperty("last_sync", "0")),
                    Long.parseLong(values.getProperty("last_try", "0")),
                    Integer.parseInt(values.getProperty("fail_count", "0")),
                    Long.parseLong(values.getProperty("millis", "0")),
                    Long.parseLong(values.getProperty("bytes", "0")),
                    values.getProperty("error", ""),
                    Boolean.parseBoolean(values.getProperty("unfinished")));
        } catch (IOException | NumberFormatException _) {
            return initial("");
        }
    }

    void write(StateFile file) throws IOException {
        file.write(Map.of(
                "target", target,
                "last_sync", Long.toString(lastSync),
                "last_try", Long.toString(lastTry),
                "fail_count", Integer.toString(failures),
                "millis", Long.toString(millis),
                "bytes", Long.toString(bytes),
                "error", error,
                "unfinished", Boolean.toString(unfinished)));
    }

    JobState begun(Instant now) {
        return new JobState(target, lastSync, now.getEpochSecond(), failures, millis, bytes, error, true);
    }

    JobState succeeded(OutgoingRun.Result result, Duration duration) {
        return new JobState(
                target, result.time().getEpochSecond(), lastTry, 0, duration.toMillis(), result.bytes(), "", false);
    }

    JobState failed(String problem, Duration duration) {
        return new JobState(target, lastSync, lastTry, failures + 1, duration.toMillis(), bytes, problem, false);
    }

    /** Returns when the next run is due; empty if the schedule has ended. A last run in the future means that the clock was set back. */
    Optional<Instant> next(CalendarEvent schedule, ZoneId zone, Instant now) {
        var tried = Instant.ofEpochSecond(lastTry);
        if (lastTry == 0 || unfinished || tried.isAfter(now)) {
            return Optional.of(now);
        }
        if (failures > 0) {
            var delay = RETRY_DELAYS.get(Math.min(failures, RETRY_DELAYS.size()) - 1);
            return Optional.of(tried.plusMillis(millis).plus(delay));
        }
        return schedule.next(tried, zone);
    }
}
