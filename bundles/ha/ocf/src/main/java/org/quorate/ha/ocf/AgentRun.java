package org.quorate.ha.ocf;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.support.ProgramCall;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;

/**
 * The result of an action.
 *
 * <p>Its output goes to a file, as a service that it started may keep it open: the end of a pipe would not come while the
 * service runs, and the service would die of its next line once nobody reads. Each run empties the file, so that such a
 * service does not fill the disk; it goes on at the new end.
 *
 * @param status the exit status, or {@link #TIMED_OUT}
 * @param reason why it failed, if it did
 */
record AgentRun(int status, String reason) {
    static final int TIMED_OUT = -1;
    static final int NOT_INSTALLED = 5;
    static final int NOT_CONFIGURED = 6;
    static final int FAILED_PROMOTED = 9;

    private static final int SUCCESS = 0;
    private static final int NOT_RUNNING = 7;
    private static final int PROMOTED = 8;
    private static final int DEGRADED = 190;
    private static final int DEGRADED_PROMOTED = 191;

    /** The time between SIGTERM and SIGKILL. HA abandons a call two seconds after its timeout. */
    private static final Duration TERM_GRACE = Duration.ofSeconds(1);

    /** Enough for the last lines. */
    private static final int MAX_BYTES = 1 << 13;

    private static final String EXIT_REASON = "ocf-exit-reason:";
    private static final Pattern LOGGED = Pattern.compile("^[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d [A-Z]+: ");

    /** Runs an action. An agent that exceeds the timeout is terminated with its descendants. */
    static AgentRun of(
            Path program, Action action, String service, Map<String, String> environment, Path log, Duration timeout)
            throws IOException, InterruptedException {
        Files.write(log, new byte[0]);
        var call = prepare(program, action.word(), environment)
                .output(Redirect.appendTo(log.toFile()))
                .mergeErrors();
        try {
            int status = (action.leavesProcesses() ? call.inScope(service, "system.slice") : call.asWorkload())
                    .run(timeout)
                    .status();
            return new AgentRun(status, reason(log, status));
        } catch (ProgramTimeoutException _) {
            return new AgentRun(TIMED_OUT, "no answer in " + Math.round(timeout.toMillis() / 1000.0) + " s");
        }
    }

    static ProgramCall prepare(Path program, String action, Map<String, String> environment) {
        return Programs.command(program.toString(), action)
                .inRootDirectory()
                .environment(environment)
                .terminationGrace(TERM_GRACE);
    }

    /** Returns whether the action succeeded, or a monitor found the resource running unpromoted. */
    boolean isSuccess() {
        return status == SUCCESS || status == DEGRADED;
    }

    boolean isPromoted() {
        return status == PROMOTED || status == DEGRADED_PROMOTED;
    }

    boolean isActive() {
        return isSuccess() || isPromoted();
    }

    boolean isStopped() {
        return status == NOT_RUNNING;
    }

    boolean isDegraded() {
        return status == DEGRADED || status == DEGRADED_PROMOTED;
    }

    /** Returns whether the agent cannot work on this node, or on any. */
    boolean isRefusal() {
        return remedy() != Remedy.HERE;
    }

    private Remedy remedy() {
        return switch (status) {
            case 2, 3, 4, NOT_INSTALLED -> Remedy.ELSEWHERE; // 2: arguments, 3: action not implemented, 4: permission
            case NOT_CONFIGURED -> Remedy.NOWHERE;
            default -> Remedy.HERE;
        };
    }

    /** Returns the run as a failure whose reason begins with the prefix. */
    Failed failure(String prefix) {
        return new Failed(prefix + reason, remedy());
    }

    /** The last reason that it gave as such, else the last line, without the time and level that agents log with it. */
    private static String reason(Path log, int status) {
        var reason = "exit status " + status;
        boolean given = false;
        for (var line : tail(log).lines().toList()) {
            if (line.startsWith(EXIT_REASON)) {
                reason = line.substring(EXIT_REASON.length()).strip();
                given = true;
            } else if (!given && !line.isBlank()) {
                reason = LOGGED.matcher(line).replaceFirst("").strip();
            }
        }
        return reason;
    }

    private static String tail(Path log) {
        try (var in = Files.newInputStream(log)) {
            in.skip(Math.max(0, Files.size(log) - MAX_BYTES));
            return new String(in.readNBytes(MAX_BYTES), UTF_8);
        } catch (IOException _) {
            return ""; // what the agent did counts, not what it said
        }
    }
}
