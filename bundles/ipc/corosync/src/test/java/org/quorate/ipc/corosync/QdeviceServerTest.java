package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QdeviceServerTest {
    private static String ask(Path socket, String request) throws IOException {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(UTF_8.encode(request + "\n"));
            return new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
        }
    }

    @Test
    void repliesAndCloses(@TempDir Path directory) throws IOException {
        var socket = directory.resolve("run/socket");
        try (var _ = new QdeviceServer(socket, verbose -> Optional.of(verbose ? "long\n" : "short\n"))) {
            assertThat(ask(socket, "status ")).isEqualTo("OK\nshort\n");
            assertThat(ask(socket, "status verbose")).isEqualTo("OK\nlong\n");
            assertThat(ask(socket, "shutdown")).startsWith("Error\n");
            assertThat(ask(socket, "foo")).isEqualTo("Error\nUnknown command 'foo'\n");
        }
        assertThat(socket).doesNotExist();
    }

    @Test
    void replacesAStaleFileButNoRunningServer(@TempDir Path directory) throws IOException {
        var socket = Files.createFile(directory.resolve("socket"));
        try (var _ = new QdeviceServer(socket, _ -> Optional.empty())) {
            assertThatThrownBy(() -> new QdeviceServer(socket, _ -> Optional.of("")))
                    .hasMessageContaining("another process");
            assertThat(ask(socket, "status")).startsWith("Error\nThe QDevice is not running");
        }
    }
}
