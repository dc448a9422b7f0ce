package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Option;

/** The option {@code --home} of commands that work on the files of a running or stopped node. */
public final class NodeLocation {
    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "The node's home directory. Default: QUORATE_HOME, or that of the package.")
    private @Nullable String given;

    /** Returns the home directory; {@code program} is for messages. */
    public Path home(String program) throws StartException {
        return NodeSocket.home(program, Optional.ofNullable(given));
    }

    /** Returns the short name of this machine, without asking a name server. */
    public static String hostName() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip().split("\\.", 2)[0];
    }

    /** Refuses a home of another user, whose node could not read the files that this process writes. */
    public static void checkOwner(String program, Path home) throws StartException, IOException {
        if (Files.exists(home) && !Files.getOwner(home).equals(Files.getOwner(Path.of("/proc/self")))) {
            throw StartException.environment(program + ": " + home + " belongs to "
                    + Files.getOwner(home).getName() + "; run the command as that user");
        }
    }

    /** Returns whether the process of a node exists, even if it does not respond yet. */
    public static boolean isRunning(Path home) {
        return NodeSocket.isRunning(home);
    }
}
