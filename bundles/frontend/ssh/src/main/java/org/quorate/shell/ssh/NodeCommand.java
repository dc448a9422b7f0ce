package org.quorate.shell.ssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.Signal;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.jspecify.annotations.Nullable;
import org.quorate.input.LimitedInput;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.InputMode;
import org.quorate.shell.wire.ShellSocket;

/** A channel of an SSH client, connected with the shell of the node like any other client of that. */
final class NodeCommand implements Command {
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final int FAILED = 1;
    private static final byte CTRL_C = 3;

    private final Path run;
    private final String command;
    private InputStream input = InputStream.nullInputStream();
    private OutputStream output = OutputStream.nullOutputStream();
    private OutputStream errors = OutputStream.nullOutputStream();
    private @Nullable ExitCallback exit;
    private @Nullable FrameChannel channel;

    /** Whether a single command runs on a raw terminal, for which the node has no line discipline. */
    private volatile boolean raw;

    /**
     * Not started.
     *
     * @param run the folder with the socket
     * @param command empty: a prompt, or without a terminal the script on standard input
     */
    NodeCommand(Path run, String command) {
        this.run = run;
        this.command = command;
    }

    @Override
    public void setInputStream(InputStream in) {
        input = in;
    }

    @Override
    public void setOutputStream(OutputStream out) {
        output = out;
    }

    @Override
    public void setErrorStream(OutputStream err) {
        errors = err;
    }

    @Override
    public void setExitCallback(ExitCallback callback) {
        exit = callback;
    }

    @Override
    public void start(ChannelSession session, Environment environment) throws IOException {
        var node = ShellSocket.connect(run);
        channel = node;
        var about = environment.getEnv();
        var user = Users.withRealm(session.getSession().getUsername());
        boolean terminal = about.containsKey(Environment.ENV_COLUMNS); // set by the request for a terminal
        if (command.isEmpty() && !terminal) {
            Thread.ofVirtual().name("ssh-script").start(() -> runScript(node, user));
            return;
        }
        raw = terminal && !command.isEmpty();
        var hello = command.isEmpty()
                ? new Hello(
                        true,
                        about.getOrDefault(Environment.ENV_TERM, "dumb"),
                        size(about, Environment.ENV_COLUMNS),
                        size(about, Environment.ENV_LINES),
                        "")
                : new Hello(
                        false,
                        about.getOrDefault(Environment.ENV_TERM, "dumb"),
                        size(about, Environment.ENV_COLUMNS),
                        0,
                        command);
        node.write(frame(hello.by(user), about));
        environment.addSignalListener((_, _) -> resize(node, environment.getEnv()), Signal.WINCH);
        Thread.ofVirtual().name("ssh-input").start(() -> forward(node));
        Thread.ofVirtual().name("ssh-output").start(() -> answer(node));
    }

    private static Frame frame(Hello hello, Map<String, String> environment) {
        var traits = ClientTrait.of(environment);
        traits.add(ClientTrait.SSH);
        return ClientTrait.frame(hello, InputMode.AT_ONCE, traits);
    }

    /** Runs all of the input as one script, as {@code quorate shell} does. */
    private void runScript(FrameChannel node, String user) {
        try {
            var script = new String(new LimitedInput(input).readAllBytes(), UTF_8);
            var hello = frame(Hello.command(script).by(user), Map.of());
            if (hello.payload().length > Frame.MAX_PAYLOAD_BYTES) {
                throw new LimitedInput.TooLargeException();
            }
            node.write(hello);
            node.write(new Frame(FrameType.STDIN, new byte[0]));
            answer(node);
        } catch (LimitedInput.TooLargeException e) {
            fail("the script on standard input is " + e.getMessage() + "; split it");
        } catch (IOException e) {
            fail("the script on standard input cannot be run: " + e.getMessage());
        }
    }

    private void fail(String message) {
        new PrintStream(errors, true, UTF_8).println(message);
        if (exit != null) {
            exit.onExit(FAILED);
        }
    }

    private static int size(Map<String, String> about, String name) {
        var text = about.getOrDefault(name, "");
        return text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
    }

    private static void resize(FrameChannel node, Map<String, String> about) {
        try {
            node.write(Frame.window(size(about, Environment.ENV_COLUMNS), size(about, Environment.ENV_LINES)));
        } catch (IOException _) {
            // the session is over
        }
    }

    private void forward(FrameChannel node) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            for (int length = input.read(chunk); length > 0; length = input.read(chunk)) {
                for (int i = 0; raw && i < length; i++) {
                    if (chunk[i] == CTRL_C) {
                        node.close(); // interrupts the command
                    }
                }
                node.write(FrameType.STDIN, chunk, 0, length);
            }
            node.write(FrameType.STDIN, chunk, 0, 0);
        } catch (IOException _) {
            // the command has ended without reading all
        }
    }

    private void answer(FrameChannel node) {
        int code = FAILED;
        try (node) {
            Optional<Frame> frame = node.read();
            while (frame.isPresent() && frame.get().type() != FrameType.EXIT) {
                var to = frame.get().type() == FrameType.STDERR ? errors : output;
                to.write(
                        raw
                                ? withCarriageReturns(frame.get().payload())
                                : frame.get().payload());
                to.flush();
                frame = node.read();
            }
            code = frame.isPresent() ? frame.get().reader().getInt() : FAILED;
        } catch (IOException _) {
            // the client is gone, or the node stops
        }
        if (exit != null) {
            exit.onExit(code);
        }
    }

    private static byte[] withCarriageReturns(byte[] text) {
        return new String(text, ISO_8859_1).replace("\n", "\r\n").getBytes(ISO_8859_1);
    }

    /** The client is gone. */
    @Override
    public void destroy(ChannelSession session) throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
