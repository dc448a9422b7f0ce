package org.quorate.cli.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.launcher.StartException;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.InputMode;
import org.quorate.shell.wire.SecretInput;

/** Runs one command in the shell of a node. */
public final class CommandClient {
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final OutputStream OUT = new FileOutputStream(FileDescriptor.out);
    private static final OutputStream ERR = new FileOutputStream(FileDescriptor.err);

    private CommandClient() {}

    /** The command whose output is what the other one answers, as JSON. */
    static String json(String command) {
        return "json (" + command + ")";
    }

    /** What a command answered, as text. */
    public record Answer(int exitCode, String output, String errors) {}

    /**
     * Runs a command without input and collects what it writes.
     *
     * @throws StartException if no node answers
     */
    public static Answer ask(Path home, String command) throws StartException {
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        int code = run(home, command, InputStream.nullInputStream(), output, errors);
        return new Answer(code, output.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
    }

    /**
     * Runs a command on the given streams.
     *
     * @return the exit code
     * @throws StartException if no node answers, or it ends in between
     */
    public static int run(Path home, String command, InputStream input, OutputStream output, OutputStream errors)
            throws StartException {
        return run(home, Hello.command(command).bySystemUser().frame(), true, () -> input, output, errors);
    }

    /** Runs a shell command on the streams of this process. Standard input is read only if the command reads it. */
    public static int call(Path home, String command, List<String> arguments, boolean json) throws StartException {
        var hello = hello(statement(command, arguments, json), InputMode.ON_REQUEST);
        return run(home, hello, false, () -> standardInput(command + " " + String.join(" ", arguments)), OUT, ERR);
    }

    /** Runs a statement and prints its output. The input is sent at once, because a node before 0.3.0 does not request it. */
    static int runWithInput(Path home, String statement, InputStream input) throws StartException {
        return run(home, hello(statement, InputMode.AT_ONCE), true, () -> input, OUT, ERR);
    }

    /** Runs a statement that reads no input, except for the answer to a question, and prints its output. */
    static int runWithoutInput(Path home, String statement, boolean mayAsk) throws StartException {
        return mayAsk
                ? run(home, hello(statement, InputMode.ON_REQUEST), false, () -> System.in, OUT, ERR)
                : show(home, statement, OUT, ERR);
    }

    /** Runs a statement without input. Its output is meant for standard output, and is styled if that is a terminal. */
    static int show(Path home, String statement, OutputStream output, OutputStream errors) throws StartException {
        return run(
                home,
                OutputTerminal.hello(statement, InputMode.AT_ONCE),
                true,
                InputStream::nullInputStream,
                output,
                errors);
    }

    /** At a terminal, the node can ask questions. */
    private static Frame hello(String statement, InputMode withoutTerminal) {
        var mode = Boolean.getBoolean("quorate.terminal") ? InputMode.TERMINAL : withoutTerminal;
        return OutputTerminal.hello(statement, mode);
    }

    /** Returns the statement that runs a shell command with exactly these arguments. */
    public static String statement(String command, List<String> arguments, boolean json) {
        var call = "quorate:__call " + command
                + arguments.stream()
                        .map(argument -> " '" + URLEncoder.encode(argument, StandardCharsets.UTF_8) + "'")
                        .collect(Collectors.joining());
        return json ? json(call) : call;
    }

    /** Returns the input for a statement. On a terminal, a secret is read without echo. */
    static InputStream standardInput(String statement) throws StartException {
        var console = SecretInput.isReadBy(statement) ? System.console() : null;
        if (console == null || !console.isTerminal()) {
            return new FileInputStream(FileDescriptor.in);
        }
        var secret = console.readPassword("%s", SecretInput.prompt(statement));
        if (secret == null) {
            throw StartException.usage("no input; nothing was changed");
        }
        return new ByteArrayInputStream((new String(secret) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private interface Source {
        InputStream open() throws StartException;
    }

    private static int run(
            Path home, Frame hello, boolean atOnce, Source input, OutputStream output, OutputStream errors)
            throws StartException {
        try (FrameChannel channel = NodeSocket.connect(home)) {
            channel.write(hello);
            if (atOnce) {
                startForwarding(input.open(), channel);
            }
            for (Optional<Frame> frame = channel.read(); frame.isPresent(); frame = channel.read()) {
                switch (frame.get().type()) {
                    case STDOUT -> output.write(frame.get().payload());
                    case STDERR -> errors.write(frame.get().payload());
                    case EXIT -> {
                        return frame.get().reader().getInt();
                    }
                    case STDIN -> {
                        if (!atOnce) {
                            startForwarding(input.open(), channel);
                        }
                    }
                    case HELLO, WINDOW ->
                        throw new IOException("unexpected " + frame.get().type());
                }
            }
            throw new IOException("connection closed");
        } catch (IOException e) {
            throw StartException.environment("the node in " + home + " did not complete the command (" + e.getMessage()
                    + "); check whether it is stopping");
        }
    }

    private static void startForwarding(InputStream input, FrameChannel channel) {
        Thread.ofPlatform().daemon().name("input").start(() -> forward(input, channel));
    }

    /** To the end of the input, or until nobody wants it. */
    static void forward(InputStream input, FrameChannel channel) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            for (int length = input.read(chunk); length > 0; length = input.read(chunk)) {
                channel.write(FrameType.STDIN, chunk, 0, length);
            }
            channel.write(FrameType.STDIN, chunk, 0, 0);
        } catch (IOException _) {
            // the command has ended without reading all
        }
    }
}
