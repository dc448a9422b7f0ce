package org.quorate.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.quorate.input.IoErrors;

/** Passes records to standard error, the system log and {@code logging.logfile}, as the {@link LogRules} say. Thread safe. */
final class LogDestinations extends Handler {
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final PrintStream stderr;
    private final boolean journal;
    private final SystemLog syslog;
    private final LogQueue queue = new LogQueue();

    /** The destinations whose failure has been reported. Used by the queue's thread. */
    private final Set<Object> failing = new HashSet<>();

    private volatile LogRules rules;
    private volatile boolean closed;

    /**
     * Starts with the rules of a standalone node.
     *
     * @param journal whether standard error is connected to the journal
     */
    LogDestinations(PrintStream stderr, boolean journal, SystemLog syslog) {
        this.stderr = stderr;
        this.journal = journal;
        this.syslog = syslog;
        this.rules = standalone();
    }

    /** Returns the rules of a node without {@code corosync.conf}, which uses the system log only as a service. */
    LogRules standalone() {
        return LogRules.standalone(journal);
    }

    void use(LogRules next) {
        rules = next;
    }

    @Override
    public void publish(LogRecord record) {
        if (closed || !isLoggable(record)) {
            return;
        }
        var style = rules.style();
        var rule = rules.of(String.valueOf(record.getLoggerName()));
        int priority = LogRule.priority(record.getLevel());
        if (rule.file().isPresent() && priority <= rule.filePriority()) {
            var line = LogLine.of(record, style);
            queue.add(() -> append(rule.file().get(), line));
        }
        boolean toSyslog = priority <= rule.syslogPriority();
        // A node that stops itself has given the reason; the consequences would only hide it.
        boolean verbose = rule.stderrPriority() > LogRule.WARNING;
        boolean toStderr = priority <= rule.stderrPriority() && (verbose || !NodeProgram.isShuttingDown());
        if (toSyslog || toStderr && journal) {
            var text = LogLine.source(record, style) + LogLine.message(record);
            queue.add(() -> toSystem(toSyslog ? rule.facility() : LogRule.DAEMON, priority, text));
        }
        if (toStderr && !journal) {
            stderr.print(
                    verbose
                            ? LogLine.of(record, style)
                            : (priority == LogRule.ERROR ? "quorate: " : "quorate: warning: ") + LogLine.message(record)
                                    + "\n");
        }
    }

    /** Prefers the journal's stream, whose lines belong to the unit even if the process has exited. It cannot carry a facility. */
    private void toSystem(int facility, int priority, String text) {
        boolean sent = !(journal && facility == LogRule.DAEMON) && toSocket(facility, priority, text);
        if (journal && !sent) {
            stderr.println("<" + priority + ">" + text);
        }
    }

    private boolean toSocket(int facility, int priority, String text) {
        if (!syslog.exists()) { // usual in a container, where to_syslog is on only by default
            if (failing.add(syslog)) {
                logger().info("logging.to_syslog: " + syslog
                        + " does not exist; the system log is used as soon as it does");
            }
            return false;
        }
        try {
            syslog.send(facility, priority, text);
            failing.remove(syslog);
            return true;
        } catch (IOException e) {
            if (failing.add(syslog)) {
                logger().warning("logging.to_syslog: cannot write to " + syslog + " (" + e.getMessage()
                        + "); check the syslog daemon");
            }
            return false;
        }
    }

    /** Opens the file for each line, so that it can be rotated in any way. */
    private void append(Path file, String line) {
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw new IOException("not a regular file");
            }
            try (var channel = Files.newByteChannel(
                    file,
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")))) {
                for (var bytes = ByteBuffer.wrap(line.getBytes(UTF_8)); bytes.hasRemaining(); ) {
                    channel.write(bytes);
                }
            }
            failing.remove(file);
        } catch (IOException e) {
            if (failing.add(file)) {
                logger().warning("logging.logfile: cannot write " + file + " (" + IoErrors.describe(e)
                        + "); create its directory, or name another file in corosync.conf");
            }
        }
    }

    private static Logger logger() {
        return Logger.getLogger(LogDestinations.class.getName());
    }

    @Override
    public void flush() {
        queue.drain(DRAIN_TIMEOUT);
    }

    @Override
    public void close() {
        closed = true;
        flush();
    }
}
