package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A QMP client that is independent of the product's. Replies and events are lines of JSON. */
final class QemuMonitor implements AutoCloseable {
    private final SocketChannel socket;
    private final BufferedReader input;
    private final List<String> lines = new ArrayList<>();

    QemuMonitor(Path path) throws IOException {
        socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
        input = new BufferedReader(Channels.newReader(socket, UTF_8));
        execute("qmp_capabilities", "{}");
    }

    /** Runs a command whose arguments may use single quotes, as QEMU allows. */
    String execute(String command, String arguments) throws IOException {
        socket.write(UTF_8.encode("{'execute':'" + command + "','arguments':" + arguments + ",'id':'test'}\n"));
        var reply = await("\"id\": \"test\"");
        assertThat(reply).doesNotContain("\"error\":");
        return reply;
    }

    /** Removes and returns the first line with this text. */
    String await(String text) throws IOException {
        for (int i = 0; ; i++) {
            if (i == lines.size()) {
                var line = input.readLine();
                if (line == null) {
                    throw new EOFException("QEMU exited after " + lines);
                }
                lines.add(line);
            }
            if (lines.get(i).contains(text)) {
                return lines.remove(i);
            }
        }
    }

    Instant awaitEvent(String name) throws IOException {
        var event = await("\"event\": \"" + name + "\"");
        return Instant.ofEpochSecond(
                Long.parseLong(find("\"seconds\": (\\d+)", event)),
                1000 * Long.parseLong(find("\"microseconds\": (\\d+)", event)));
    }

    /** Returns the first group of a pattern that must occur. */
    static String find(String pattern, String text) {
        var found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
