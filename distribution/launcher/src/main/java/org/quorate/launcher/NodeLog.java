package org.quorate.launcher;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Where a node's log goes: all of it to {@code log/quorate.log}, and parts of it to the {@link LogDestinations}. What
 * libraries print to the standard streams becomes log lines.
 */
final class NodeLog {
    static final String FILE = "quorate.log";

    private static @Nullable LogDestinations destinations;
    private static volatile BooleanSupplier stopping = () -> false;

    private NodeLog() {}

    /** Opens the log, or reopens it after a restart in this process. */
    static synchronized LogConfiguration open(NodeOptions options) throws IOException {
        var file = new LogFile(options.home().log().resolve(FILE));
        if (destinations == null) {
            var stderr = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
            destinations = new LogDestinations(stderr, SystemLog.isStandardErrorJournal(), SystemLog.ofMachine());
        }
        Logger root = Logger.getLogger("");
        for (Handler handler : root.getHandlers()) {
            root.removeHandler(handler);
            if (handler != destinations) {
                handler.close();
            }
        }
        for (var handler : List.of(file, destinations)) {
            handler.setFilter(new LibraryNoise(() -> stopping.getAsBoolean()));
            root.addHandler(handler);
        }
        root.setLevel(Level.INFO);
        System.setOut(new PrintStream(new LogStream("stdout"), true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(new LogStream("stderr"), true, StandardCharsets.UTF_8));
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            var record = new LogRecord(
                    Level.SEVERE, "thread " + thread.getName() + " terminated with an uncaught exception");
            record.setLoggerName(NodeLog.class.getName());
            record.setThrown(failure);
            root.log(record);
        });
        var configuration = new LogConfiguration(options, destinations);
        configuration.apply();
        return configuration;
    }

    /** Sets the test for whether the framework is stopping. */
    static void stoppingWhen(BooleanSupplier test) {
        stopping = test;
    }

    /** Writes the waiting lines. Later lines go only to the file, because the program prints its last error itself. */
    static synchronized void closeDestinations() {
        if (destinations != null) {
            destinations.close();
        }
    }

    static void close() {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            handler.close();
        }
    }

    /** Used instead of the JDK's, which forgets all handlers at the first sign of an end, before the node has stopped. */
    public static final class Manager extends LogManager {
        @Override
        public void reset() {
            // the handlers live as long as the process
        }
    }
}
