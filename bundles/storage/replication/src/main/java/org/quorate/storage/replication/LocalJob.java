package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.pve.formats.CalendarEvent;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.storage.ReplicationStatus;
import org.quorate.storage.StorageException;
import org.quorate.support.DurableFiles;

/** A job whose guest is on this node, with its state and log. Thread safe. */
final class LocalJob {
    private static final Duration OVERDUE = Duration.ofMinutes(30);
    private static final int MAX_LOG_LINES = 500;

    /** The time that a node needs to start its services after it has joined. */
    private static final Duration RETURN_DELAY = Duration.ofSeconds(30);

    private final StateFile file;
    private final Path logFile;
    private final InstantSource clock;
    private final List<String> lines = new ArrayList<>();
    private ReplicationConfig.Job definition;
    private Optional<Obstacle> obstacle = Optional.empty();
    private JobState state;
    private boolean requested;
    private boolean running;
    private boolean targetOnline = true;
    private Optional<Instant> earlyRetry = Optional.empty();

    LocalJob(ReplicationConfig.Job definition, Path directory, InstantSource clock) {
        this.definition = definition;
        this.clock = clock;
        file = new StateFile(directory.resolve(definition.id()));
        logFile = directory.resolve(definition.id() + ".log");
        var stored = JobState.read(file);
        state = stored.target().equals(definition.target()) ? stored : JobState.initial(definition.target());
        requested = definition.removal().isPresent();
    }

    synchronized ReplicationConfig.Job definition() {
        return definition;
    }

    synchronized void update(ReplicationConfig.Job current, Optional<Obstacle> found) {
        requested |= !current.removal().equals(definition.removal());
        definition = current;
        obstacle = found;
    }

    /** Repeats a failed run soon after its target has returned, because the target's copy is out of date until then. */
    synchronized void observeTarget(boolean online) {
        if (online && !targetOnline && state.failures() > 0) {
            earlyRetry = Optional.of(clock.instant().plus(RETURN_DELAY));
        }
        targetOnline = online;
    }

    synchronized void request() throws StorageException {
        if (!isRunnable()) {
            throw new StorageException("replication job " + definition.id() + " cannot run: "
                    + obstacle.map(Obstacle::message)
                            .orElse("it is disabled; run 'pvesr enable " + definition.id() + "'"));
        }
        requested = true;
    }

    synchronized boolean isRunnable() {
        return obstacle.isEmpty()
                && (definition.isEnabled() || definition.removal().isPresent());
    }

    /** Returns whether an earlier process of the node may have left a snapshot. */
    synchronized boolean wasInterrupted() {
        return state.unfinished() && !running;
    }

    synchronized Optional<Instant> next(Instant now) {
        if (!isRunnable()) {
            return Optional.empty();
        }
        var zone = ZoneId.systemDefault();
        if (!requested && state.failures() > 0 && earlyRetry.isPresent()) {
            return earlyRetry;
        }
        return requested
                ? Optional.of(now)
                : schedule().flatMap(event -> running ? event.next(now, zone) : state.next(event, zone, now));
    }

    private Optional<CalendarEvent> schedule() {
        try {
            return Optional.of(
                    CalendarEvent.parse(definition.removal().isPresent() ? "minutely" : definition.schedule()));
        } catch (FormatException _) {
            return Optional.empty(); // This is an obstacle.
        }
    }

    synchronized void begin() {
        requested = false;
        running = true;
        earlyRetry = earlyRetry.filter(clock.instant()::isBefore);
        lines.clear();
        state = state.begun(clock.instant());
    }

    /** Records the outcome in memory, and returns the number of failures before it. */
    synchronized int end(UnaryOperator<JobState> outcome) {
        int before = state.failures();
        state = outcome.apply(state);
        running = false;
        return before;
    }

    /** Ends a run without an outcome, and keeps the job due. */
    synchronized void postpone() {
        running = false;
        requested = true;
    }

    /** Writes the state and the log. Only the thread of a run calls this. */
    void save() throws IOException {
        JobState current;
        List<String> log;
        synchronized (this) {
            current = state;
            log = List.copyOf(lines);
        }
        current.write(file);
        DurableFiles.writeLines(logFile, log);
    }

    synchronized void log(String line) {
        if (lines.size() < MAX_LOG_LINES) {
            lines.add(clock.instant().truncatedTo(ChronoUnit.SECONDS) + " " + line.replace('\n', ' '));
        }
    }

    List<String> log() {
        synchronized (this) {
            if (!lines.isEmpty() || state.lastTry() == 0) {
                return List.copyOf(lines);
            }
        }
        try {
            return Files.readAllLines(logFile);
        } catch (IOException e) {
            return List.of("cannot read the log: " + Failures.text(e));
        }
    }

    synchronized ReplicationStatus status() {
        return new ReplicationStatus(
                definition.id(),
                definition.guest(),
                definition.target(),
                definition.isEnabled(),
                running,
                time(state.lastSync()),
                time(state.lastTry()),
                next(clock.instant()),
                state.failures(),
                Duration.ofMillis(state.millis()),
                state.bytes(),
                obstacle.map(Obstacle::message)
                        .or(() -> Optional.of(state.error()).filter(text -> !text.isEmpty())));
    }

    private static Optional<Instant> time(long seconds) {
        return seconds == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(seconds));
    }

    /** Describes why the operator cannot rely on the job's copy. */
    synchronized Optional<String> problem() {
        if (!definition.isEnabled() && definition.removal().isEmpty()) {
            return Optional.empty();
        }
        if (obstacle.isPresent()) {
            return obstacle.filter(Obstacle::needsAttention).map(found -> "cannot run: " + found.message());
        }
        if (state.failures() > 0) {
            return Optional.of("failed: " + state.error());
        }
        return time(state.lastSync())
                .flatMap(last -> schedule().flatMap(event -> event.next(last, ZoneId.systemDefault())))
                .or(() -> time(state.lastTry()).filter(_ -> state.lastSync() == 0))
                .filter(due -> due.plus(OVERDUE).isBefore(clock.instant()))
                .map(due -> "is overdue: its copy was due at " + due);
    }
}
