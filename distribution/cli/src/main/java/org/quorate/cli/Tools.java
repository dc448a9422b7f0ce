package org.quorate.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** The optional commands of {@code quorate}, found with {@link java.util.ServiceLoader}. */
public interface Tools {
    /** Returns the names of the commands in the order of the help, without loading their classes. */
    List<String> names();

    /**
     * Creates a picocli command. Help and man pages also call this method, so it must have no side effects.
     *
     * @param distribution the directory that contains {@code bin} and {@code lib}
     * @param name one of {@link #names()}
     */
    Callable<Integer> command(Path distribution, String name);
}
