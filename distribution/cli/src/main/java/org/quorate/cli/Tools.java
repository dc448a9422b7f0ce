package org.quorate.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.launcher.StartException;

/** The optional commands of {@code quorate}, found with {@link java.util.ServiceLoader}. */
public interface Tools {
    /** Returns the names of the commands in the order of the help, without loading their classes. */
    default List<String> names() {
        return List.of();
    }

    /**
     * Creates a picocli command. Help and man pages also call this method, so it must have no side effects.
     *
     * @param distribution the directory that contains {@code bin} and {@code lib}
     * @param name one of {@link #names()}
     */
    default Callable<Integer> command(Path distribution, String name) {
        throw new IllegalArgumentException(name);
    }

    /** Runs a command that is not listed in {@link #names()} and returns its exit code. */
    default int run(Path distribution, String command, List<String> arguments) throws StartException {
        throw StartException.usage("unknown command " + command + "; see 'quorate help'");
    }
}
