package org.quorate.shell.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.Signal;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.jspecify.annotations.Nullable;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;

/** A channel of an SSH client, connected with the shell of the node like any other client of that. */
final class NodeCommand implements Command {
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final int FAILED = 1;

    private final Path run;
    private final String command;
    private InputStream input = InputStream.nullInputStream();
    private OutputStream output = OutputStream.nullOutputStream();
    private OutputStream errors = OutputStream.nullOutputStream();
    private @Nullable ExitCallback exit;
    private @Nullable FrameChannel channel;

    /**
     * Not started.
     *
     * @param run the folder with the socket
     * @param command empty: a prompt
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
        var hello = command.isEmpty()
                ? new Hello(
                        true,
                        about.getOrDefault(Environment.ENV_TERM, "dumb"),
                        size(about, Environment.ENV_COLUMNS),
                        size(about, Environment.ENV_LINES),
                        "")
                : Hello.command(command);
        node.write(hello.by(Users.withRealm(session.getSession().getUsername())).frame());
        environment.addSignalListener((_, _) -> resize(node, environment.getEnv()), Signal.WINCH);
        Thread.ofVirtual().name("ssh-input").start(() -> forward(node));
        Thread.ofVirtual().name("ssh-output").start(() -> answer(node));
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
                to.write(frame.get().payload());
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

    /** The client is gone. */
    @Override
    public void destroy(ChannelSession session) throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
