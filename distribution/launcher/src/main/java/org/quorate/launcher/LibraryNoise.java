package org.quorate.launcher;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Hides what libraries log during normal operation, unless their logger is at {@code DEBUG}.
 *
 * @param stopping whether the framework is stopping or has stopped
 */
record LibraryNoise(BooleanSupplier stopping) implements Filter {
    /**
     * While bundles stop, the REST whiteboard tries to rebuild its application from services that are gone. It prints some of the errors, and
     * the servlet whiteboard logs those of the servlets that it initializes or destroys meanwhile.
     */
    private static final List<String> WHITEBOARD = List.of(
            "Jakartars.",
            "jersey.",
            "runtime.check",
            "org.eclipse.osgitech.",
            "org.glassfish.",
            "org.apache.felix.http");

    private static final List<String> OTHERS =
            List.of("org.eclipse.jetty.", "org.apache.aries.", "org.apache.sshd.", "io.netty.");

    /** Warns on a machine without an Ethernet interface. The address is used only in channel ids. */
    private static final String MAC_ADDRESS = "io.netty.util.internal.MacAddressUtil";

    @Override
    public boolean isLoggable(LogRecord record) {
        var name = String.valueOf(record.getLoggerName());
        return !(isNoise(name, record.getLevel()) || reportsStoppedApi(record) || isLateActivation(record))
                || namesRestPort(record)
                || Logger.getLogger(name).isLoggable(Level.FINE);
    }

    /** This line is the only record of the port that {@code --rest 0} selects. */
    private static boolean namesRestPort(LogRecord record) {
        return "org.apache.felix.http".equals(record.getLoggerName())
                && String.valueOf(record.getMessage()).startsWith("Started");
    }

    /** The HTTP service warns about {@code rest:stop}. */
    private static boolean reportsStoppedApi(LogRecord record) {
        return String.valueOf(record.getMessage()).startsWith("Jetty not started (HTTP and HTTPS disabled)");
    }

    /** The component runtime logs this under the component's name if the whiteboard requests it while its bundle stops. */
    private boolean isLateActivation(LogRecord record) {
        return stopping.getAsBoolean()
                && String.valueOf(record.getMessage()).contains("Unable to get service for reference");
    }

    private boolean isNoise(String name, Level level) {
        boolean routine = level.intValue() < Level.WARNING.intValue();
        if (WHITEBOARD.stream().anyMatch(name::startsWith)) {
            return routine || stopping.getAsBoolean();
        }
        if (name.equals("stderr") || name.equals("org.apache.felix.configadmin")) {
            return routine && stopping.getAsBoolean();
        }
        return name.equals(MAC_ADDRESS) || routine && OTHERS.stream().anyMatch(name::startsWith);
    }
}
