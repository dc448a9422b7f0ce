package org.quorate.guest.qemu.replication;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.QmpException;

/**
 * The block nodes, jobs and exports of a snapshot. Before the guest overwrites a block, a job saves it in an overlay of the disk. All three
 * objects of a disk have one name, so no state is needed to find them.
 */
public final class Overlays {
    private static final String PREFIX = "copy-";
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);

    private Overlays() {}

    static String name(String key) {
        return PREFIX + key;
    }

    /** Returns all block nodes of a VM. */
    public static List<JsonObject> nodes(Qmp qmp) throws IOException, InterruptedException {
        return qmp.execute("query-named-block-nodes", Map.of("flat", true))
                .asJsonArray()
                .getValuesAs(JsonObject.class);
    }

    static List<String> jobs(Qmp qmp) throws IOException, InterruptedException {
        return qmp.execute("query-block-jobs").asJsonArray().getValuesAs(JsonObject.class).stream()
                .map(job -> job.getString("device"))
                .filter(name -> name.startsWith(PREFIX))
                .toList();
    }

    /** Removes the snapshot of a VM, if it has one, because it blocks other jobs on the disks. A run that is reading it fails. */
    public static void remove(Qmp qmp) throws IOException, InterruptedException {
        var overlays = overlays(qmp);
        for (var name : overlays) {
            Exports.remove(qmp, name);
        }
        long start = System.nanoTime();
        for (; !overlays.isEmpty(); overlays = overlays(qmp)) {
            if (System.nanoTime() - start > CANCEL_TIMEOUT.toNanos()) {
                throw new IOException("QEMU has not released the snapshot for replication; check the storage");
            }
            for (var name : overlays) {
                attempt(qmp, "block-job-cancel", Map.of("device", name, "force", true));
                if (!attempt(qmp, "blockdev-del", Map.of("node-name", name))) {
                    qmp.awaitEvent("BLOCK_JOB_CANCELLED", Duration.ofMillis(50));
                }
            }
        }
    }

    private static List<String> overlays(Qmp qmp) throws IOException, InterruptedException {
        return nodes(qmp).stream()
                .map(node -> node.getString("node-name"))
                .filter(name -> name.startsWith(PREFIX))
                .toList();
    }

    /** Returns false if QEMU refuses, because the object is in use or already gone. */
    static boolean attempt(Qmp qmp, String command, Map<String, ?> arguments) throws IOException, InterruptedException {
        try {
            qmp.execute(command, arguments);
            return true;
        } catch (QmpException _) {
            return false;
        }
    }
}
