package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.health.report.HealthReport;
import org.quorate.input.Excerpt;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.SettingsValidation;

/** Examines a node that does not answer, from the files in its home directory. */
final class SilentNode {
    private static final String OTHERS = "; for the rest of the cluster, run 'quorate doctor' on another node";
    private static final int LOG_TAIL_BYTES = 16 * 1024;
    private static final int MAX_CHARS = 1000;

    /** An error further from the end of the log is unlikely to be why the node stopped. */
    private static final int LAST_RECORDS = 10;

    private static final Pattern RECORD = Pattern.compile("\\d{4}-\\d\\d-\\d\\d.*");
    private static final Pattern ERROR = Pattern.compile("\\S+(?: \\S+)? +(?:ERROR|SEVERE) .*");

    private SilentNode() {}

    /** Returns false also if this user cannot find out. */
    static boolean isStopped(Path home) {
        var run = home.resolve("run");
        return Files.isDirectory(home)
                && Files.isExecutable(home)
                && (Files.isExecutable(run) || Files.notExists(run))
                && !NodeSocket.isRunning(home);
    }

    /** Reports a stopped node; the refusal is the failure to connect, in the form "problem; remedy". */
    static HealthReport stopped(Path distribution, Path home, String refusal) {
        var findings = new ArrayList<ClusterFinding>();
        var start = refusal.substring(refusal.lastIndexOf("; ") + 1).strip();
        findings.add(finding(
                "node",
                Severity.CRITICAL,
                "the node in " + home + " is not running",
                start + "; if it refuses to start, the reason is on its standard error or in the journal" + OTHERS));
        var config = home.resolve("etc/corosync.conf");
        if (Files.exists(config)) {
            try {
                ClusterConfig.load(config);
            } catch (ConfigurationException e) {
                var problems = String.valueOf(e.getMessage()).lines().collect(Collectors.joining("; "));
                findings.add(finding(
                        "configuration",
                        Severity.CRITICAL,
                        problems,
                        "correct " + config + ", or copy it from another node"));
            }
        }
        var directories = new HomeDirectories(home);
        var errors = SettingsValidation.errors(distribution, directories);
        if (!errors.isEmpty()) {
            findings.add(finding(
                    "settings",
                    Severity.CRITICAL,
                    String.join("; ", errors),
                    "correct " + directories.settings() + "; the node does not start until then"));
        }
        var log = home.resolve("log/quorate.log");
        lastError(log)
                .ifPresent(line ->
                        findings.add(finding("log", Severity.WARNING, "the last error was: " + line, "see " + log)));
        return new HealthReport(findings);
    }

    static HealthReport unresponsive(Path home, Duration timeout) {
        return new HealthReport(List.of(finding(
                "node",
                Severity.CRITICAL,
                "the node in " + home + " is running, but has not answered within " + timeout.toSeconds() + " s",
                "see its log and the load of the machine, and restart it unless it is still starting" + OTHERS)));
    }

    private static ClusterFinding finding(String check, Severity severity, String message, String remedy) {
        return new ClusterFinding(
                check, List.of(), Finding.ofNode(severity, Excerpt.of(message, MAX_CHARS), remedy), false);
    }

    private static Optional<String> lastError(Path log) {
        try (var file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            var tail = new byte[(int) Math.min(length, LOG_TAIL_BYTES)];
            file.seek(length - tail.length);
            file.readFully(tail);
            return new String(tail, UTF_8)
                    .lines().filter(RECORD.asMatchPredicate()).toList().reversed().stream()
                            .limit(LAST_RECORDS)
                            .filter(ERROR.asMatchPredicate())
                            .findFirst();
        } catch (IOException _) {
            return Optional.empty(); // the node has never run, or logs elsewhere
        }
    }
}
