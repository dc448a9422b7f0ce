package org.quorate.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds, runs and kills the programs of this machine. Thread safe. */
public final class Programs {
    /** The {@code PATH} that a program receives by default. */
    public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** A {@code PATH} without locally installed programs. */
    public static final String PACKAGED_PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

    private Programs() {}

    /** Prepares a call of a program with its arguments. No shell interprets them. */
    public static ProgramCall command(List<String> command) {
        return new ProgramCall(command);
    }

    /** Prepares a call of a program with its arguments. No shell interprets them. */
    public static ProgramCall command(String... command) {
        return command(List.of(command));
    }

    /** Returns the absolute directories of a search path such as {@link #PATH}. */
    public static List<Path> directories(String searchPath) {
        return Stream.of(searchPath.split(":"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .toList();
    }

    /** Returns the first executable of that name in the directories. */
    public static Optional<Path> find(String name, List<Path> directories) {
        return directories.stream()
                .map(directory -> directory.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Kills a running process and its descendants, and does not wait. The daemons of a process that has exited survive. */
    public static void kill(Process process) {
        if (process.isAlive()) {
            var descendants = process.descendants().toList();
            // The parent dies first, or a script would continue with its next command.
            // Process.destroyForcibly would also close the input, and wait for a blocked writer.
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
