package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;

/** Runs commands over the shell socket of a node, as {@code quorate shell -c} does, without starting a JVM for each. */
public final class ShellCalls {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private ShellCalls() {}

    /** Runs a command without input. If the node does not listen, the program takes over: it waits for a starting node, or reports the reason. */
    public static Program.Result run(Path home, String command) throws IOException, InterruptedException {
        return run(home, command, TIMEOUT);
    }

    /** Runs a command that may take longer than usual. */
    static Program.Result run(Path home, String command, Duration timeout) throws IOException, InterruptedException {
        FrameChannel connected;
        try {
            connected = ShellSocket.connect(home.resolve("run"));
        } catch (IOException _) {
            return Program.ofDistribution().run("shell", "--home", home.toString(), "-c", command);
        }
        var output = new ByteArrayOutputStream();
        try (var channel = connected) {
            var call = new FutureTask<>(
                    () -> exchange(channel, Hello.command(command).bySystemUser(), "", output, output));
            Thread.startVirtualThread(call);
            int exitCode = call.get(timeout.toSeconds(), TimeUnit.SECONDS);
            return new Program.Result(exitCode, output.toString(UTF_8));
        } catch (ExecutionException e) {
            return new Program.Result(
                    1, output.toString(UTF_8) + "the node did not complete the command: " + e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError(
                    command + " did not end:\n" + output.toString(UTF_8)
                            + HangReport.ofNode(List.of("--home", home.toString())),
                    e);
        }
    }

    /**
     * Sends a command with its input, copies its output, and returns its exit code.
     *
     * @throws IOException if the node closes the session first
     */
    public static int exchange(
            FrameChannel channel, Hello command, String input, OutputStream output, OutputStream errors)
            throws IOException {
        channel.write(command.frame());
        try {
            var bytes = input.getBytes(UTF_8);
            if (bytes.length > 0) {
                channel.write(FrameType.STDIN, bytes, 0, bytes.length);
            }
            channel.write(FrameType.STDIN, bytes, 0, 0);
        } catch (IOException _) {
            // The command has finished without reading its input; the reply can still be read.
        }
        while (true) {
            var frame = channel.read().orElseThrow(() -> new EOFException("the node closed the session"));
            switch (frame.type()) {
                case STDOUT -> output.write(frame.payload());
                case STDERR -> errors.write(frame.payload());
                case EXIT -> {
                    return frame.reader().getInt();
                }
                case HELLO, STDIN, WINDOW -> throw new IOException("unexpected frame " + frame.type());
            }
        }
    }
}
