package org.quorate.guest.qemu.replication;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.QmpException;
import org.quorate.guest.qemu.config.Firmware;

/**
 * The block nodes of a snapshot. A filter between the device and its disk saves each block in a {@link Scratch} node before the guest
 * overwrites it. A view combines both, and is exported. If a block cannot be saved in time, the view breaks and the guest's write proceeds.
 * The names contain the key of the disk, so no state is needed to find them.
 */
public final class Overlays {
    private static final String PREFIX = "copy-";
    private static final String FILTER = PREFIX + "filter-";
    private static final String VIEW = PREFIX + "view-";
    private static final String FLASH = "flash-vars";
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);

    /** Well below the 30 s after which Linux resets a disk. */
    static final int WRITE_TIMEOUT_SECONDS = 10;

    private Overlays() {}

    static String scratch(String key) {
        return PREFIX + key;
    }

    /** Returns the name of the node that shows the snapshot, and of its export. */
    static String view(String key) {
        return VIEW + key;
    }

    /** Returns all block nodes of a VM. */
    public static List<JsonObject> nodes(Qmp qmp) throws IOException, InterruptedException {
        return qmp.execute("query-named-block-nodes", Map.of("flat", true))
                .asJsonArray()
                .getValuesAs(JsonObject.class);
    }

    /**
     * Fixes the present content of a disk in a view. The VM must be paused.
     *
     * @param writable whether the guest can change the disk, which then needs its scratch node
     */
    static void add(Qmp qmp, String key, boolean writable) throws IOException, InterruptedException {
        var disk = Machines.blockNode(key);
        if (!writable) {
            qmp.execute(
                    "blockdev-add", Map.of("driver", "raw", "node-name", view(key), "file", disk, "read-only", true));
            return;
        }
        var filter = new HashMap<String, Object>(Map.of("driver", "copy-before-write", "node-name", FILTER + key));
        filter.putAll(Map.of("file", disk, "target", scratch(key), "discard", "unmap"));
        filter.putAll(Map.of("on-cbw-error", "break-snapshot", "cbw-timeout", WRITE_TIMEOUT_SECONDS));
        qmp.execute("blockdev-add", filter);
        redirect(qmp, key, disk, FILTER + key);
        qmp.execute("blockdev-add", Map.of("driver", "snapshot-access", "node-name", view(key), "file", FILTER + key));
    }

    private static void redirect(Qmp qmp, String key, String from, String to) throws IOException, InterruptedException {
        for (var device : qmp.execute("query-block").asJsonArray().getValuesAs(JsonObject.class)) {
            if (!(device.get("inserted") instanceof JsonObject medium)) {
                continue;
            }
            var node = medium.getString("node-name");
            if (node.equals(from)) {
                var id = device.getString("qdev");
                var path = id.startsWith("/") ? id : "/machine/peripheral/" + id;
                qmp.execute("qom-set", Map.of("path", path, "property", "drive", "value", to));
            } else if (node.equals(FLASH) && key.equals(Firmware.KEY)) {
                var size = medium.getJsonObject("image").getJsonNumber("virtual-size");
                var options = Map.of("driver", "raw", "node-name", FLASH, "size", size, "file", to);
                qmp.execute("blockdev-reopen", Map.of("options", List.of(options)));
            }
        }
    }

    /** Removes the snapshot of a VM, if it has one, because it blocks other jobs on the disks. Its reader fails. */
    public static void remove(Qmp qmp) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (var names = names(qmp); !names.isEmpty(); names = names(qmp)) {
            try {
                remove(qmp, names);
            } catch (QmpException e) { // A node is still in use, or another monitor has removed it.
                if (System.nanoTime() - start > CANCEL_TIMEOUT.toNanos()) {
                    throw new IOException(
                            "QEMU has not released the snapshot; check the storage: " + e.getMessage(), e);
                }
                qmp.awaitEvent("BLOCK_JOB_CANCELLED", Duration.ofMillis(50));
            }
        }
    }

    private static void remove(Qmp qmp, List<String> names) throws IOException, InterruptedException {
        for (var name : names) {
            if (name.startsWith(FILTER)) {
                var key = name.substring(FILTER.length());
                redirect(qmp, key, name, Machines.blockNode(key));
            } else {
                Exports.remove(qmp, name);
                // Up to release 0.3.0, the scratch node had a job.
                attempt(qmp, "block-job-cancel", Map.of("device", name, "force", true));
            }
            qmp.execute("blockdev-del", Map.of("node-name", name));
        }
    }

    /** Lists each node before those that it uses. */
    private static List<String> names(Qmp qmp) throws IOException, InterruptedException {
        return nodes(qmp).stream()
                .map(node -> node.getString("node-name"))
                .filter(name -> name.startsWith(PREFIX))
                .sorted(Comparator.comparingInt(name -> name.startsWith(VIEW) ? 0 : name.startsWith(FILTER) ? 1 : 2))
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
