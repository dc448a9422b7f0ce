package org.quorate.guest.migration;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.threads.Supervised;

/** Offers a Unix socket on the source whose one connection leads to a socket on the target. */
final class Tunnel implements AutoCloseable {
    private static final int BUFFER_BYTES = 256 << 10;

    private final Path path;
    private final Channel channel;
    private final ServerSocketChannel server;
    private volatile @Nullable String failure;

    /** Listens at a path that only the node's user can reach. Closing the tunnel closes the channel. */
    Tunnel(Path path, Channel channel) throws IOException {
        this.path = path;
        this.channel = channel;
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            Files.createDirectories(
                    Objects.requireNonNull(path.getParent()),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.deleteIfExists(path);
            server.bind(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            close();
            throw new IOException("cannot listen on " + path + ": " + Failures.describe(e), e);
        }
        Thread.ofPlatform().daemon().name("quorate-migration-tunnel").start(Supervised.logged(this::accept));
    }

    /** Returns why the tunnel broke, which the program that used it cannot know. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    private void accept() {
        try (var socket = server.accept()) {
            Files.deleteIfExists(path);
            try {
                relay(socket, channel);
            } catch (IOException e) {
                failure = Failures.describe(e);
            }
        } catch (IOException | InterruptedException _) {
            // The tunnel was closed before it was used.
        }
    }

    /** Copies in both directions until both have ended, or one has failed. */
    static void relay(SocketChannel socket, Channel channel) throws IOException, InterruptedException {
        var sender = Thread.ofPlatform()
                .daemon()
                .name("quorate-migration-tunnel")
                .start(Supervised.logged(() -> send(socket, channel)));
        for (var frame = channel.receiveFrame(); frame.length > 0; frame = channel.receiveFrame()) {
            var buffer = ByteBuffer.wrap(frame);
            while (buffer.hasRemaining()) {
                socket.write(buffer);
            }
        }
        socket.shutdownOutput();
        sender.join();
    }

    private static void send(SocketChannel socket, Channel channel) {
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            while (socket.read(buffer.clear()) > 0) {
                channel.send(buffer.array(), buffer.position());
            }
            channel.sendEnd();
        } catch (IOException _) {
            channel.close();
        }
    }

    @Override
    public void close() {
        channel.close();
        try {
            server.close();
            Files.deleteIfExists(path);
        } catch (IOException _) {
            // The next migration of the guest replaces the socket.
        }
    }
}
