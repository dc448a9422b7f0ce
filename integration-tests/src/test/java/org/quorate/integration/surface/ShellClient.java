package org.quorate.integration.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.quorate.integration.nodes.ShellCalls;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;

/** Runs commands over the shell socket of a node, as {@code quorate shell -c} does, without starting a JVM for each. */
record ShellClient(Path home) {
    Reply run(String command, String input) throws IOException {
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        try (var channel = ShellSocket.connect(home.resolve("run"))) {
            int status = ShellCalls.exchange(channel, Hello.command(command), input, output, errors);
            return new Reply(status, output.toString(UTF_8), errors.toString(UTF_8));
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
