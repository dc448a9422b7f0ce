package org.quorate.guest.qemu.replication;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Qmp;
import org.quorate.spi.guest.DiskSnapshot;

/**
 * The dirty bitmaps of replication. A mark is the name of a bitmap that has been recording since the snapshot that returned it, or a moment
 * longer. A bitmap is never cleared, and never leaves its process, so the one that a replica names either has every change or is absent.
 */
final class Bitmaps {
    /** The bitmap of a view. */
    static final String CHANGES = "changes";

    private Bitmaps() {}

    /** Starts recording the changes of a disk, and returns the mark. Call this before the point in time of the snapshot. */
    static String begin(Qmp qmp, String job, String key) throws IOException, InterruptedException {
        var mark = prefix(job) + UUID.randomUUID();
        add(qmp, Machines.blockNode(key), mark, false);
        return mark;
    }

    /** Gives a view the changes since a mark. Call this after the point in time of the snapshot. */
    static void copyToView(Qmp qmp, String key, String mark) throws IOException, InterruptedException {
        add(qmp, Overlays.view(key), CHANGES, true);
        var base = List.of(Map.of("node", Machines.blockNode(key), "name", mark));
        qmp.execute("block-dirty-bitmap-merge", Map.of("node", Overlays.view(key), "target", CHANGES, "bitmaps", base));
    }

    private static void add(Qmp qmp, String node, String name, boolean disabled)
            throws IOException, InterruptedException {
        qmp.execute(
                "block-dirty-bitmap-add",
                Map.of("node", node, "name", name, "granularity", DiskSnapshot.BLOCK_BYTES, "disabled", disabled));
    }

    /** Removes the bitmaps of a job except for some, and returns the block nodes of those that remain. */
    static Map<String, String> remove(Qmp qmp, String job, List<String> keep) throws IOException, InterruptedException {
        var kept = new HashMap<String, String>();
        for (var node : Overlays.nodes(qmp)) {
            var bitmaps = node.getJsonArray("dirty-bitmaps");
            for (var bitmap : bitmaps == null ? List.<JsonObject>of() : bitmaps.getValuesAs(JsonObject.class)) {
                var name = bitmap.getString("name", "");
                if (!name.startsWith(prefix(job))) {
                    continue;
                }
                if (keep.contains(name) && bitmap.getBoolean("recording")) {
                    kept.put(name, node.getString("node-name"));
                } else {
                    qmp.execute("block-dirty-bitmap-remove", Map.of("node", node.getString("node-name"), "name", name));
                }
            }
        }
        return kept;
    }

    private static String prefix(String job) {
        return "replicate:" + job + ":";
    }
}
