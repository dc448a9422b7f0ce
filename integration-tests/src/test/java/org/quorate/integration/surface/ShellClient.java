package org.quorate.integration.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;

/** Runs commands over the shell socket of a node, as {@code quorate shell -c} does, without starting a JVM for each. */
record ShellClient(Path home) {
    Reply run(String command, String input) throws IOException {
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        try (var channel = ShellSocket.connect(home.resolve("run"))) {
            channel.write(Hello.command(command).frame());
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
                        return new Reply(frame.reader().getInt(), output.toString(UTF_8), errors.toString(UTF_8));
                    }
                    case HELLO, STDIN, WINDOW -> throw new IOException("unexpected frame " + frame.type());
                }
            }
        }
    }

    /** Returns the output of a command that must succeed. */
    String output(String command) throws IOException {
        var reply = run(command, "");
        if (reply.status() != 0) {
            throw new IOException(command + ": " + reply);
        }
        return reply.output();
    }
}
