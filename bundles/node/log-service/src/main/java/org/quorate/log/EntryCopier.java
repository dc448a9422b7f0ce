package org.quorate.log;

import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.osgi.service.log.LogEntry;
import org.osgi.service.log.LogLevel;
import org.osgi.service.log.LogListener;
import org.osgi.service.log.LogReaderService;
import org.osgi.service.log.Logger;
import org.osgi.service.log.admin.LoggerAdmin;

/** Writes each entry of the Log Service to the node's log once, under the name of its logger. */
final class EntryCopier implements LogListener {
    /** The loggers under which the service records every bundle, service and framework event. The framework logs its own errors. */
    private static final String EVENTS = "Events.";

    /** Sequence numbers of the entries that were copied from the history; the listener can receive them too. */
    private final Set<Long> replayed = new HashSet<>();

    private EntryCopier() {}

    /** Copies all future entries of a {@link LogReaderService}, and optionally those that it has kept. */
    static void attach(Object service, boolean withHistory) {
        var reader = (LogReaderService) service;
        var copier = new EntryCopier();
        synchronized (copier) {
            reader.addLogListener(copier);
            if (withHistory) {
                for (var entry : Collections.list(reader.getLog()).reversed()) {
                    copier.replayed.add(entry.getSequence());
                    copy(entry);
                }
            }
        }
    }

    /** Lowers the default level of a {@link LoggerAdmin} from WARN to that of the node's log, unless levels are configured. */
    static void enableInfo(Object service) {
        var root = ((LoggerAdmin) service).getLoggerContext(null);
        if (root.isEmpty()) {
            root.setLogLevels(Map.of(Logger.ROOT_LOGGER_NAME, LogLevel.INFO));
        }
    }

    @Override
    public synchronized void logged(LogEntry entry) {
        if (!replayed.remove(entry.getSequence())) {
            copy(entry);
        }
    }

    private static void copy(LogEntry entry) {
        if (!entry.getLoggerName().startsWith(EVENTS)) {
            System.getLogger(loggerName(entry)).log(level(entry), entry.getMessage(), entry.getException());
        }
    }

    /** Entries of the deprecated {@code LogService.log} methods, and those of the root logger, are named after their bundle. */
    private static String loggerName(LogEntry entry) {
        var name = entry.getLoggerName();
        return name.startsWith("LogService.") || name.equals(Logger.ROOT_LOGGER_NAME)
                ? String.valueOf(entry.getBundle().getSymbolicName())
                : name;
    }

    /** The warnings of the component runtime repeat its errors, or describe races that it handles. */
    private static Level level(LogEntry entry) {
        if (entry.getLogLevel() != LogLevel.ERROR
                && entry.getLocation().getClassName().startsWith("org.apache.felix.scr.")) {
            return Level.DEBUG;
        }
        return switch (entry.getLogLevel()) {
            case ERROR -> Level.ERROR;
            case WARN -> Level.WARNING;
            case AUDIT, INFO -> Level.INFO;
            case DEBUG -> Level.DEBUG;
            case TRACE -> Level.TRACE;
        };
    }
}
