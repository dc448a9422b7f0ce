package org.quorate.containment;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Logs the faults of plugins, and keeps the most recent one of each bundle for {@code plugin:list}. Thread safe. */
public final class PluginFaults {
    private static final Logger LOG = System.getLogger(PluginFaults.class.getName());
    private static final Duration REPEAT = Duration.ofMinutes(1);
    private static final int MAX_DESCRIPTION_CHARS = 300;

    private record Entry(PluginFault fault, Instant logged) {}

    private static final Map<String, Entry> FAULTS = new HashMap<>();

    private static final List<Runnable> WATCHERS = new CopyOnWriteArrayList<>();

    private PluginFaults() {}

    /** Runs a non-blocking callback when a bundle has a new kind of fault, or none any more. Returns the action that unsubscribes. */
    public static Runnable watch(Runnable onChange) {
        WATCHERS.add(onChange);
        return () -> WATCHERS.remove(onChange);
    }

    /** Records that a call threw, and returns the exception for the caller. */
    public static PluginFaultException threw(PluginOrigin origin, String operation, Throwable failure) {
        String text;
        Throwable trace = failure;
        try {
            text = failure.toString();
        } catch (Throwable _) { // toString is plugin code too
            text = failure.getClass().getName();
            trace = null;
        }
        return report(origin, operation + " threw " + text, trace);
    }

    /** Records that a call is overdue, logs where its thread is blocked, and returns the exception for the caller. */
    public static PluginFaultException blocked(PluginOrigin origin, String operation, Duration timeout, Thread thread) {
        var trace = new Exception("stack of thread " + thread.getName());
        trace.setStackTrace(thread.getStackTrace());
        var limit = timeout.toMillis() % 1000 == 0 ? timeout.toSeconds() + " s" : timeout.toMillis() + " ms";
        return report(origin, operation + " did not return within " + limit, trace);
    }

    /**
     * Records a fault, and returns the exception for the caller. A fault that repeats is logged once a minute.
     *
     * @param description the operation and the problem
     */
    public static PluginFaultException report(PluginOrigin origin, String description, @Nullable Throwable trace) {
        var line = description.lines().findFirst().orElse("");
        line = line.substring(0, Math.min(line.length(), MAX_DESCRIPTION_CHARS));
        var message = "plugin " + origin + ": " + line;
        if (record(origin, line)) {
            WATCHERS.forEach(Runnable::run);
            LOG.log(Level.ERROR, message + "; the node continues. Update or remove the plugin", trace);
        }
        return new PluginFaultException(message);
    }

    /** Returns whether the fault is to be logged. */
    private static synchronized boolean record(PluginOrigin origin, String description) {
        var now = Instant.now();
        var last = FAULTS.get(origin.name());
        if (last == null || !last.fault.origin().equals(origin)) {
            FAULTS.put(origin.name(), new Entry(new PluginFault(origin, description, now, 1), now));
            return true;
        }
        boolean log = !last.fault.description().equals(description) || now.isAfter(last.logged.plus(REPEAT));
        var fault = new PluginFault(origin, description, now, last.fault.count() + 1);
        FAULTS.put(origin.name(), new Entry(fault, log ? now : last.logged));
        return log;
    }

    /** Returns the most recent fault of a bundle. It can be a late fault of a version that has been replaced. */
    public static synchronized Optional<PluginFault> last(String symbolicName) {
        return Optional.ofNullable(FAULTS.get(symbolicName)).map(Entry::fault);
    }

    /** Discards the faults of a bundle. Called when the bundle starts or is uninstalled. */
    public static synchronized void clear(String symbolicName) {
        if (FAULTS.remove(symbolicName) != null) {
            WATCHERS.forEach(Runnable::run);
        }
    }
}
