package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.cli.options.HomeOption;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.ShellSocket;

/** Connects to the shell socket of the node in a home directory. */
final class NodeSocket {
    /** For a node that was started a moment ago, on a slow machine. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private static final long POLL_MILLIS = 100;

    private NodeSocket() {}

    /** Whether the environment names the home of a node. */
    static boolean isGiven() {
        return HomeOption.fromEnvironment().isPresent();
    }

    /**
     * The home of the node that a program is to ask: what was given, else what the environment says.
     *
     * @param program for messages
     */
    static Path home(String program, Optional<String> given) throws StartException {
        return HomeOption.resolve(program, given.map(Path::of).orElse(null));
    }

    /**
     * Connects. Waits for a node that is still starting.
     *
     * @throws StartException if no node answers there
     */
    static FrameChannel connect(Path home) throws StartException {
        return connect(home, START_TIMEOUT);
    }

    /** Connects; a node that runs and does not answer has the given time to begin with it. */
    static FrameChannel connect(Path home, Duration timeout) throws StartException {
        Path run = home.resolve("run");
        long begun = System.nanoTime();
        while (true) {
            try {
                return ShellSocket.connect(run);
            } catch (IOException | UnsupportedOperationException _) {
                if (!isSilent(home, run) || System.nanoTime() - begun >= timeout.toNanos()) {
                    throw StartException.environment(refused(home, run));
                }
            }
            pause();
        }
    }

    private static void pause() throws StartException {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartException.environment("interrupted while the node was starting");
        }
    }

    private static String refused(Path home, Path run) {
        if (!Files.isDirectory(home)) {
            return "directory " + home + " does not exist; set --home to the home directory of a node";
        }
        if (isClosed(run)) {
            return "the node in " + home + " belongs to " + owner(run) + "; run the command as that user";
        }
        if (isRunning(home)) {
            return "the node in " + home + " is starting or stopping; try again in a moment";
        }
        if (isPackagedHome(home)) {
            return "no node runs in " + home + "; start it with 'systemctl start quorate'";
        }
        return "no node runs in " + home + "; start it with 'quorate node --home " + home + "'";
    }

    /** Names the owner of a file for a message. */
    static String owner(Path file) {
        try {
            return "the user " + Files.getOwner(file).getName();
        } catch (IOException _) {
            return "another user";
        }
    }

    /** Returns whether this is the home of quorate.service, which {@code lib/packaged.sh} names. */
    static boolean isPackagedHome(Path home) {
        var packaged = System.getenv("QUORATE_SYSTEM_HOME");
        return packaged != null && home.equals(Path.of(packaged));
    }

    private static boolean isClosed(Path run) {
        return Files.exists(run) && !Files.isExecutable(run);
    }

    /** Whether a node that does not answer may do so soon. */
    private static boolean isSilent(Path home, Path run) {
        return !isClosed(run) && isRunning(home);
    }

    /** Whether the process of a node is there, even if it does not answer yet. */
    static boolean isRunning(Path home) {
        try {
            long pid = Long.parseLong(
                    LimitedInput.text(home.resolve("run/quorate.pid")).strip());
            return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
        } catch (IOException | NumberFormatException _) {
            return false;
        }
    }
}
