package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Sends the measurements of all nodes to {@code rrdcached}, if it runs. Used by one thread, which an interrupt releases. */
final class RrdArchives {
    private static final System.Logger LOG = System.getLogger(RrdArchives.class.getName());

    private final Path socket;
    private final Path directory;
    private final RrdLayout layout;
    private final Map<String, String> sent = new HashMap<>();
    private boolean failing;

    RrdArchives(Path socket, Path directory) {
        this.socket = socket;
        this.directory = directory;
        this.layout = new RrdLayout(directory, Path.of("/var/lib/dpkg/status"));
    }

    /** Sends the measurements that have changed since the last call. */
    void update(Map<String, String> measurements) {
        sent.keySet().retainAll(measurements.keySet());
        if (Files.notExists(socket)) {
            return;
        }
        var problem = Optional.<String>empty();
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                var replies = new BufferedReader(Channels.newReader(channel, UTF_8))) {
            layout.refresh();
            for (var measurement : measurements.entrySet()) {
                boolean changed =
                        !measurement.getValue().equals(sent.put(measurement.getKey(), measurement.getValue()));
                var update = changed
                        ? layout.update(measurement.getKey(), measurement.getValue())
                        : Optional.<RrdSchema.Update>empty();
                for (var command : update.isPresent() ? commands(update.get()) : List.<String>of()) {
                    Channels.newOutputStream(channel).write((command + "\n").getBytes(UTF_8));
                    var reply = Objects.requireNonNullElse(replies.readLine(), "-1 the connection was closed");
                    // After a restart of the node, the daemon already has the latest measurements.
                    if (reply.startsWith("-") && !reply.contains("illegal attempt to update")) {
                        problem = Optional.of(measurement.getKey() + ": " + reply);
                    }
                }
            }
        } catch (IOException e) {
            sent.clear(); // a restarted daemon gets the latest measurements again
            problem = Optional.of(e.toString());
        }
        if (problem.isPresent() && !failing && !Thread.currentThread().isInterrupted()) {
            LOG.log(
                    Level.WARNING,
                    "ipc pve2: rrdcached does not store the measurements ({0}); check its service and {1}",
                    problem.get(),
                    directory);
        }
        failing = problem.isPresent();
    }

    private List<String> commands(RrdSchema.Update update) throws IOException {
        var file = directory.resolve(update.path());
        var store = "UPDATE " + file + " " + update.values();
        if (Files.exists(file)) {
            return List.of(store);
        }
        Files.createDirectories(file.getParent());
        long before = Long.parseLong(update.values().split(":", 2)[0]) - 1;
        return List.of(
                "CREATE " + file + " -O -b " + before + " " + update.schema().definition(update.release()), store);
    }
}
