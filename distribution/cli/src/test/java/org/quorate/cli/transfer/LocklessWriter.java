package org.quorate.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.quorate.support.Programs;

/** A process that writes a database without SQLite's locks, as pmxcfs does. {@code lockless-writer.py} describes its commands. */
public final class LocklessWriter implements AutoCloseable {
    private final Process process;

    /** Returns when the process has the database open, and holds the lock file if there is one. */
    public LocklessWriter(Path database) throws IOException {
        assumeTrue(
                Programs.find("python3", Programs.directories(System.getenv().getOrDefault("PATH", "")))
                        .isPresent(),
                "needs python3");
        try (var script = Objects.requireNonNull(LocklessWriter.class.getResourceAsStream("lockless-writer.py"))) {
            process = new ProcessBuilder("python3", "-c", new String(script.readAllBytes(), UTF_8), database.toString())
                    .redirectErrorStream(true)
                    .start();
        }
        send("write 1");
    }

    /** Runs a command, and returns the version that the writer has reached. Fails if the writer has died. */
    public long send(String command) throws IOException {
        process.outputWriter().append(command).append('\n').flush();
        var reply = process.inputReader().readLine();
        assertThat(reply).as("the writer's reply").matches("[0-9]+");
        return Long.parseLong(reply);
    }

    /** Ends the process without a checkpoint. */
    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
