package org.quorate.guest.qemu.replication;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.MachineFiles;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.QmpException;

/** The NBD server of a running VM. It is never stopped, because QEMU 7.2 hangs permanently if a client is then in its handshake. */
public final class Exports {
    private static final String ACTIVATION = "activation";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Exports() {}

    /** Starts the server unless it runs, and returns its socket. */
    static Path listen(Qmp qmp, MachineFiles files) throws IOException, InterruptedException {
        var socket = files.directory().resolve("snapshot");
        try {
            qmp.execute(
                    "nbd-server-start",
                    Map.of("addr", Map.of("type", "unix", "data", Map.of("path", socket.toString()))));
        } catch (QmpException e) {
            if (!Files.exists(socket)) {
                throw e;
            }
        }
        return socket;
    }

    static void add(Qmp qmp, String id, String node, List<String> bitmaps) throws IOException, InterruptedException {
        qmp.execute(
                "block-export-add", Map.of("type", "nbd", "id", id, "name", id, "node-name", node, "bitmaps", bitmaps));
    }

    static List<String> list(Qmp qmp) throws IOException, InterruptedException {
        return qmp.execute("query-block-exports").asJsonArray().getValuesAs(JsonObject.class).stream()
                .map(export -> export.getString("id"))
                .toList();
    }

    /** Disconnects the clients of an export, and removes it. Does nothing if it is gone. */
    static void remove(Qmp qmp, String id) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (list(qmp).contains(id)) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new IOException("QEMU has not removed the export " + id + "; check the storage");
            }
            Overlays.attempt(qmp, "block-export-del", Map.of("id", id, "mode", "hard"));
            qmp.awaitEvent("BLOCK_EXPORT_DELETED", Duration.ofMillis(50));
        }
    }

    /**
     * Activates the disks of a VM that has not run since it arrived by migration. QEMU 7.2 aborts when it migrates inactive disks, and only
     * {@code cont} or an export activates them. The VM must belong to this node.
     */
    public static void activateDisks(Qmp qmp, MachineFiles files) throws IOException, InterruptedException {
        if (qmp.status().equals("running")) {
            return;
        }
        listen(qmp, files);
        remove(qmp, ACTIVATION);
        for (var node : Overlays.nodes(qmp)) {
            if (!node.getString("drv").matches("file|host_device")) { // These follow their format node.
                add(qmp, ACTIVATION, node.getString("node-name"), List.of());
                remove(qmp, ACTIVATION);
            }
        }
    }
}
