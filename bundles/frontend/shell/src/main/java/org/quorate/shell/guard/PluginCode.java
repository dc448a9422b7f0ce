package org.quorate.shell.guard;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;

/** Calls the parts of a plugin that are expected to return at once. */
public final class PluginCode {
    /** The time for a conversion, a rendering or a completion, and for a command to return after its interruption. */
    public static final Duration TIMEOUT = Duration.ofSeconds(3);

    private PluginCode() {}

    /** Returns whether the class of an object comes from a plugin, and not from the JDK, Felix or the distribution. */
    public static boolean isPlugin(Object object) {
        var name = object.getClass().getName();
        return !object.getClass().isArray()
                && Stream.of("java.", "jdk.", "sun.", "org.apache.felix.").noneMatch(name::startsWith)
                && !PluginOrigin.of(object).builtIn();
    }

    /** Returns the result of the call; empty after a fault, which is recorded, or if the caller is interrupted. */
    public static <T> Optional<T> attempt(Object plugin, String operation, PluginCalls.Call<T> call) {
        try {
            return Optional.of(PluginCalls.call(plugin, operation, TIMEOUT, call));
        } catch (PluginFaultException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
