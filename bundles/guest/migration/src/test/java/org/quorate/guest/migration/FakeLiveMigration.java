package org.quorate.guest.migration;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.spi.guest.LiveMigration;

/** Sends a guest's disks and its memory, which is one byte, through the real tunnels. */
final class FakeLiveMigration {
    private final FakeNode node;
    private final FakeNode.Boot boot;
    private final Map<String, ServerSocketChannel> listeners = new HashMap<>();
    private final CountDownLatch loaded = new CountDownLatch(1);

    FakeLiveMigration(FakeNode node, FakeNode.Boot boot) {
        this.node = node;
        this.boot = boot;
    }

    LiveMigration plugin() {
        return boot.fake(LiveMigration.class, (method, arguments) -> switch (method) {
            case "describe" -> Map.of();
            case "disks" -> Optional.of(node.openDisks).filter(disks -> !disks.isEmpty());
            case "receive" -> receive((GuestSpec) arguments[0], (Set<?>) arguments[2]);
            case "send" -> boot.fake(LiveMigration.Outgoing.class, this::outgoing);
            case "keep" -> {
                if (arguments[1].equals(true) && !node.process.isEmpty() && !node.process.equals("running")) {
                    node.run();
                }
                yield null;
            }
            case "discard" -> {
                node.process = "";
                yield null;
            }
            default -> throw new AssertionError(method);
        });
    }

    private LiveMigration.Incoming receive(GuestSpec guest, Set<?> disks) throws IOException {
        node.process = "inmigrate";
        node.memory = -1;
        var streams = new HashSet<Object>(disks);
        streams.add(LiveMigration.MEMORY);
        for (var stream : streams) {
            var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                    .bind(UnixDomainSocketAddress.of(node.directory.resolve((String) stream)));
            listeners.put((String) stream, listener);
            Thread.ofVirtual().start(() -> load(listener, guest.settings().get(stream)));
        }
        return boot.fake(LiveMigration.Incoming.class, this::incoming);
    }

    private void load(ServerSocketChannel listener, @Nullable String disk) {
        try (listener;
                var socket = listener.accept()) {
            var bytes = Channels.newInputStream(socket).readAllBytes();
            synchronized (node.cluster) {
                if (bytes.length == 0 || !node.process.equals("inmigrate")) {
                    return;
                }
                if (disk == null) {
                    node.memory = bytes[0];
                    node.process = "paused";
                    loaded.countDown();
                } else {
                    Files.write(node.path(disk.split(",")[0]), bytes);
                }
            }
            Channels.newOutputStream(socket).write(1);
        } catch (IOException _) {
            // The sender gets no confirmation.
        }
    }

    private @Nullable Object incoming(String method, Object[] arguments) throws IOException, InterruptedException {
        return switch (method) {
            case "socket" -> node.directory.resolve((String) arguments[0]);
            case "awaitLoaded" -> loaded.await(1, TimeUnit.MILLISECONDS);
            case "resume" -> {
                node.run();
                yield Instant.now();
            }
            default -> {
                for (var listener : listeners.values()) {
                    listener.close();
                }
                yield null;
            }
        };
    }

    private @Nullable Object outgoing(String method, Object[] arguments) throws IOException, GuestException {
        if (method.equals("mirror")) {
            for (var disk : ((Map<?, ?>) arguments[0]).entrySet()) {
                var setting = String.valueOf(node.cluster.settings.get(disk.getKey()));
                send((Path) disk.getValue(), Files.readAllBytes(node.path(setting.split(",")[0])));
            }
        } else if (method.equals("transfer")) {
            synchronized (node.cluster) {
                node.process = node.process.isEmpty() ? "" : "paused";
            }
            send((Path) arguments[0], new byte[] {(byte) node.memory});
            return Optional.of(Instant.now());
        }
        return null;
    }

    private static void send(Path path, byte[] bytes) throws GuestException {
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            Channels.newOutputStream(socket).write(bytes);
            socket.shutdownOutput();
            if (Channels.newInputStream(socket).read() < 0) {
                throw new IOException("no confirmation");
            }
        } catch (IOException e) {
            throw new GuestException(GuestException.Kind.FAILED, "the transfer failed: " + e.getMessage(), e);
        }
    }
}
