package org.quorate.guest.qemu.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.quorate.guest.qemu.ImagePrograms;
import org.quorate.spi.guest.DiskImage;
import org.quorate.storage.Volume;

/** A {@code qemu-nbd} process for one client. The socket is in a directory that only the node's user can enter. */
public final class ImageServer implements Closeable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final long EXIT_SECONDS = 30;

    private final Process process;

    private ImageServer(Process process) {
        this.process = process;
    }

    /** Opens a volume. Closing the image ends the process. */
    public static DiskImage open(Volume volume, boolean writable) throws IOException, InterruptedException {
        var directory = Files.createTempDirectory("quorate-nbd");
        var socket = directory.resolve("socket");
        try {
            var server = new ImageServer(ImagePrograms.serve(volume, writable, socket));
            try {
                return server.connect(volume, socket);
            } catch (IOException | InterruptedException | RuntimeException e) {
                server.close();
                throw e;
            }
        } finally {
            Files.deleteIfExists(socket);
            Files.delete(directory);
        }
    }

    private DiskImage connect(Volume volume, Path socket) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                try {
                    var client = new NbdClient(volume.id(), channel, this);
                    client.negotiate("", Optional.empty());
                    return client;
                } catch (IOException e) {
                    channel.close();
                    throw e;
                }
            } catch (IOException e) {
                if (process.waitFor(POLL)) {
                    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
                    throw new IOException("cannot open " + volume.id() + ": " + output.replace("\n", "; "), e);
                }
                if (System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                    throw new IOException("qemu-nbd did not open " + volume.id() + " in time; check the storage", e);
                }
            }
        }
    }

    /** Waits until the process has released its lock on the volume, even if the thread is interrupted. */
    @Override
    public void close() {
        process.toHandle().destroy(); // Process.destroy would close its input, which kills it at once.
        process.onExit()
                .completeOnTimeout(process, EXIT_SECONDS, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
    }
}
