package org.quorate.cli.pve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.tree.Subjects;
import org.quorate.launcher.StartException;

@Timeout(60)
class PveProgramTest {
    @TempDir
    Path directory;

    private static List<String> split(String line) {
        return List.of(line.split(" "));
    }

    @Test
    void theCommandOfExecIsNeverAnOption() throws StartException {
        assertThat(new GuestTerminal("pct", "exec", directory).request(split("101 ls --iface")))
                .isEqualTo(split("enter 101 -- ls --iface"));
    }

    @Test
    void everyProgramHasAScriptAndASummary() {
        assertThat(PveProgram.NAMES).allSatisfy(name -> {
            assertThat(Path.of("../src/bin", name)).isExecutable();
            assertThat(Subjects.summary(name)).isPresent();
        });
    }

    @Test
    void theSerialRelayEndsAtCtrlOAndDoesNotSendIt() throws IOException {
        try (var server = listen();
                var client = SocketChannel.open(server.getLocalAddress());
                var guest = server.accept()) {
            var input = new ByteArrayInputStream("ls\n\u000frest".getBytes(UTF_8));
            new SerialRelay(client, input, new ByteArrayOutputStream()).run();
            assertThat(Channels.newInputStream(guest)).hasBinaryContent("ls\n".getBytes(UTF_8));
        }
    }

    @Test
    void theSerialRelayPrintsTheReplyAfterTheEndOfTheInput() throws IOException {
        try (var server = listen();
                var client = SocketChannel.open(server.getLocalAddress());
                var guest = server.accept()) {
            guest.write(ByteBuffer.wrap("login: ".getBytes(UTF_8)));
            var output = new ByteArrayOutputStream();
            new SerialRelay(client, new ByteArrayInputStream(new byte[0]), output).run();
            assertThat(output.toString(UTF_8)).isEqualTo("login: ");
        }
    }

    private ServerSocketChannel listen() throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(directory.resolve("s")));
    }
}
