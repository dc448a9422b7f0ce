package org.quorate.integration.corosync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HexFormat;

/** Calls {@code pve2} on a node through Debian's libqb. Bodies have one character for each byte. */
record Pve2Client(Path program, QuorateNode node, int uid, int gid) {
    /** A status, and the body of the reply. */
    record Reply(int status, String body) {}

    /** Returns a name as a field of 256 bytes. */
    static String name(String name) {
        return name + "\0".repeat(256 - name.length());
    }

    static String u32(int value) {
        return new String(
                ByteBuffer.allocate(4)
                        .order(ByteOrder.nativeOrder())
                        .putInt(value)
                        .array(),
                ISO_8859_1);
    }

    Reply call(int operation, String body) throws IOException {
        var words = run("pve2", operation + " " + HexFormat.of().formatHex(body.getBytes(ISO_8859_1)) + "\n")
                .split(" ", 2);
        assertThat(words[0]).as(String.join(" ", words)).matches("-?[0-9]+");
        return new Reply(Integer.parseInt(words[0]), new String(HexFormat.of().parseHex(words[1].strip()), ISO_8859_1));
    }

    /** Returns the body of a call that succeeds. */
    String body(int operation, String body) throws IOException {
        var reply = call(operation, body);
        assertThat(reply.status()).as("operation %d", operation).isZero();
        return reply.body();
    }

    /** Returns the program's output for any socket. */
    String run(String socket, String calls) throws IOException {
        var process = new ProcessBuilder(node.inside(
                        "setpriv",
                        "--reuid",
                        "" + uid,
                        "--regid",
                        "" + gid,
                        "--clear-groups",
                        program.toString(),
                        socket))
                .redirectErrorStream(true)
                .start();
        try (var input = process.getOutputStream()) {
            input.write(calls.getBytes(ISO_8859_1));
        }
        return new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    }
}
