package org.quorate.ha.ocf;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What an agent did.
 *
 * <p>Its output goes to a file, as a service that it started may keep it open: the end of a pipe would not come while the
 * service runs, and the service would die of its next line once nobody reads. Each run empties the file, so that such a
 * service does not fill the disk; it goes on at the new end.
 *
 * @param status with which it ended; {@code -1} if its time was over
 * @param reason why it failed, if it did
 */
record AgentRun(int status, String reason) {
    /** Enough for the last lines. */
    private static final int MAX_BYTES = 1 << 13;

    private static final String EXIT_REASON = "ocf-exit-reason:";
    private static final Pattern LOGGED = Pattern.compile("^[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d [A-Z]+: ");

    static AgentRun of(Path program, String action, Map<String, String> environment, Path log, Duration patience)
            throws IOException, InterruptedException {
        Files.write(log, new byte[0]);
        var builder = new ProcessBuilder(program.toString(), action)
                .directory(new File("/")) // a service would keep that of the node busy
                .redirectInput(new File("/dev/null"))
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        var process = builder.start();
        try {
            if (!process.waitFor(patience)) {
                return new AgentRun(-1, "no answer in " + Math.round(patience.toMillis() / 1000.0) + " s");
            }
            return new AgentRun(process.exitValue(), reason(log, process.exitValue()));
        } finally {
            if (process.isAlive()) {
                end(process);
            }
        }
    }

    /** The agent goes first, or it would go on with its next command; and whom it started is not known afterwards. */
    private static void end(Process process) {
        var started = process.descendants().toList();
        process.destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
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
