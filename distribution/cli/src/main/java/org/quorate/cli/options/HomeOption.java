package org.quorate.cli.options;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** Resolves {@code --home}. In the Debian package, {@code bin/quorate} sets the variable to the packaged default if it is unset. */
public final class HomeOption {
    private static final String VARIABLE = "QUORATE_HOME";

    private HomeOption() {}

    /** Returns the home that the environment names. An empty value counts as unset. */
    public static Optional<Path> fromEnvironment() {
        return Optional.ofNullable(System.getenv(VARIABLE))
                .filter(text -> !text.isEmpty())
                .map(text -> Path.of(text).toAbsolutePath().normalize());
    }

    /**
     * Returns the value of the option, or else that of the environment, as an absolute path.
     *
     * @param program for messages
     * @throws StartException if there is neither
     */
    public static Path resolve(String program, @Nullable Path given) throws StartException {
        if (given != null) {
            return given.toAbsolutePath().normalize();
        }
        return fromEnvironment()
                .orElseThrow(() -> StartException.usage(
                        program + ": --home DIR is missing; give it, or set " + VARIABLE + " to the home of the node"));
    }
}
