package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.threads.Supervised;

/** Implements the protocol of {@code corosync-qdevice-tool}: one line from the client, one reply, and the server closes. */
final class QdeviceServer implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 4096;
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(2);

    private final Path socket;
    private final Function<Boolean, Optional<String>> status;
    private final ServerSocketChannel listener;

    /**
     * Starts to listen. Replaces a socket file only if no process serves it.
     *
     * @param status returns the text, given whether it is to be verbose
     */
    QdeviceServer(Path socket, Function<Boolean, Optional<String>> status) throws IOException {
        this.socket = socket;
        this.status = status;
        Files.createDirectories(
                socket.getParent(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxrwx---")));
        if (isServed(socket)) {
            throw new IOException("another process serves it, probably corosync-qdevice");
        }
        Files.deleteIfExists(socket);
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        Thread.ofVirtual().name("quorate-ipc-qdevice").start(Supervised.restarting(this::accept));
    }

    private static boolean isServed(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Serves one client at a time. Closing the channel releases the thread of a silent one. */
    private void accept() {
        while (true) {
            try (var client = listener.accept()) {
                var _ = Thread.ofVirtual()
                        .name("quorate-ipc-qdevice-client")
                        .start(() -> serve(client))
                        .join(CLIENT_TIMEOUT);
            } catch (ClosedChannelException | InterruptedException _) {
                return;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(SocketChannel client) {
        try {
            var input = Channels.newInputStream(client);
            var line = new StringBuilder();
            for (int next = input.read();
                    next >= 0 && next != '\n' && line.length() < MAX_REQUEST_BYTES;
                    next = input.read()) {
                line.append((char) next);
            }
            Channels.newOutputStream(client)
                    .write(reply(List.of(line.toString().strip().split("\\s+"))).getBytes(UTF_8));
        } catch (IOException _) {
            // The client has left, or was too slow.
        }
    }

    private String reply(List<String> request) {
        return switch (request.getFirst()) {
            case "status" ->
                status.apply(request.contains("verbose"))
                        .map(text -> "OK\n" + text)
                        .orElse("Error\nThe QDevice is not running; see 'quorate doctor'\n");
            case "shutdown" ->
                "Error\nThe QDevice is part of the Quorate node; remove it with 'pvecm qdevice remove'\n";
            default -> "Error\nUnknown command '" + request.getFirst() + "'\n";
        };
    }

    @Override
    public void close() throws IOException {
        listener.close();
        Files.deleteIfExists(socket);
    }
}
