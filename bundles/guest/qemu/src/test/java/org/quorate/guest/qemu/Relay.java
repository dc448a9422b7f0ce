package org.quorate.guest.qemu;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Behaves like a migration's tunnel: it connects to the target at once, and then waits for one client. */
final class Relay implements AutoCloseable {
    private final Path path;
    private final SocketChannel target;
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final CompletableFuture<SocketChannel> client = new CompletableFuture<>();

    /** Sees what the client sends, before the target receives it. */
    interface Observer {
        void sending(ByteBuffer bytes) throws IOException, InterruptedException;
    }

    Relay(Path path, Path destination) throws IOException {
        this(path, destination, _ -> {});
    }

    Relay(Path path, Path destination, Observer observer) throws IOException {
        this.path = path;
        target = SocketChannel.open(UnixDomainSocketAddress.of(destination));
        Files.deleteIfExists(path);
        server.bind(UnixDomainSocketAddress.of(path));
        Thread.ofPlatform().daemon().start(() -> {
            try (server) {
                var source = server.accept();
                client.complete(source);
                Thread.ofPlatform().daemon().start(() -> copy(target, source, _ -> {}));
                copy(source, target, observer);
            } catch (IOException _) {
                // The relay was closed before it was used.
            }
        });
    }

    Path path() {
        return path;
    }

    boolean hasClient() {
        return client.isDone();
    }

    private static void copy(SocketChannel from, SocketChannel to, Observer observer) {
        var buffer = ByteBuffer.allocate(1 << 16);
        try (to) {
            while (from.read(buffer.clear()) > 0) {
                observer.sending(buffer.flip().duplicate());
                to.write(buffer);
            }
        } catch (IOException | InterruptedException _) {
            // Closing one side ends the other direction too.
        }
    }

    @Override
    public void close() throws IOException {
        try (server;
                target) {
            if (hasClient()) {
                client.join().close();
            }
        }
    }
}
