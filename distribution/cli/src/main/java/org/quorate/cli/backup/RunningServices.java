package org.quorate.cli.backup;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.GuestConfig;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.provisioning.home.TreeItem;
import org.quorate.spi.store.StoreException;

/** Services and guests outlive the node's process. A cluster that goes back to a backup would start them a second time elsewhere. */
final class RunningServices {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private RunningServices() {}

    /** Returns the reasons not to replace a home's cluster file system. Warns if it cannot be read. */
    static List<String> obstacles(Path home, Tree backup) throws IOException {
        var file = home.resolve("db/config.db");
        try {
            return Files.exists(file) ? obstacles(Databases.read(file), backup) : List.of();
        } catch (StoreException _) {
            System.err.println("warning: " + file + " cannot be read; reboot this machine before you start the node,"
                    + " because services and guests may still be running");
            return List.of();
        }
    }

    private static List<String> obstacles(Tree current, Tree backup) throws IOException {
        var obstacles = new ArrayList<String>();
        var services = services(current, Files.readString(BOOT_ID).strip());
        if (!services.isEmpty()) {
            obstacles.add("HA services were running on this machine when the node stopped ("
                    + String.join(", ", services) + ")");
        }
        var places = guests(backup);
        var moved = new TreeSet<String>();
        guests(current).forEach((id, node) -> {
            if (!places.getOrDefault(id, node).equals(node)) {
                moved.add(id + " on " + node);
            }
        });
        if (!moved.isEmpty()) {
            obstacles.add("the backup has guests on other nodes than they are now (" + String.join(", ", moved) + ")");
        }
        return obstacles;
    }

    private static Set<String> services(Tree tree, String boot) {
        var services = new TreeSet<String>();
        for (var item : TreeItem.of(tree)) {
            var status = item.path().matches("nodes/[^/]+/lrm_status") ? json(item) : JsonObject.EMPTY_JSON_OBJECT;
            if (status.getString("boot", "").equals(boot) && status.get("results") instanceof JsonObject results) {
                results.forEach((id, result) -> {
                    if (result instanceof JsonObject report
                            && !report.getString("state", "").equals("stopped")) {
                        services.add(id);
                    }
                });
            }
        }
        return services;
    }

    private static JsonObject json(TreeItem item) {
        var content = item.content();
        try (var reader = Json.createReader(new ByteArrayInputStream(content == null ? new byte[0] : content))) {
            return reader.readObject();
        } catch (JsonException _) {
            return JsonObject.EMPTY_JSON_OBJECT;
        }
    }

    /** Returns the node of each guest by its ID. */
    private static Map<String, String> guests(Tree tree) {
        var places = new HashMap<String, String>();
        for (var entry : tree.inodes()) {
            var guest = GuestConfig.of(entry.path());
            if (guest != null) {
                places.put(Integer.toUnsignedString(guest.id()), guest.node());
            }
        }
        return places;
    }
}
