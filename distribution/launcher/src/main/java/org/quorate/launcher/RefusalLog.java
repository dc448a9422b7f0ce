package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Writes the reasons for a failed start to the node's log file, which may not be open yet. */
final class RefusalLog {
    private RefusalLog() {}

    /** Writes nothing if the home directory does not exist, or if the log belongs to a running node. */
    static void write(HomeDirectories home, StartException refusal) {
        if (!Files.isDirectory(home.root()) || HomeLock.isHeldByAnotherProcess(home)) {
            return;
        }
        try {
            var file = new LogFile(Files.createDirectories(home.log()).resolve(NodeLog.FILE));
            for (var line : refusal.lines()) {
                boolean warning = line.startsWith(StartException.WARNING);
                var record = warning
                        ? new LogRecord(Level.WARNING, line.substring(StartException.WARNING.length()))
                        : new LogRecord(Level.SEVERE, "cannot start: " + line);
                record.setLoggerName(NodeProgram.class.getName());
                file.publish(record);
            }
            file.close();
        } catch (IOException _) {
            // The caller prints the same lines to standard error.
        }
    }
}
