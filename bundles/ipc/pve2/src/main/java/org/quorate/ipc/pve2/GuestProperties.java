package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.status.json.StatusJson;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Reads properties from the configurations of guests. */
final class GuestProperties {
    /** A guest's line in {@code .vmlist}. */
    private static final Pattern LISTED =
            Pattern.compile("\"([0-9]+)\": \\{ \"node\": \"([^\"]+)\", \"type\": \"(\\w+)\"");

    private static final int LOWEST_ID = 100;

    private GuestProperties() {}

    /** Returns a JSON object with the guests that have any of the properties. The ID 0 selects all guests. */
    static String read(ClusterTree tree, long wanted, Set<String> properties) throws Refusal, TreeException {
        Refusal.require(wanted == 0 || wanted >= LOWEST_ID);
        var entries = new ArrayList<String>();
        boolean exists = wanted == 0;
        for (var guest = LISTED.matcher(new String(tree.content(".vmlist"), UTF_8)); guest.find(); ) {
            if (wanted != 0 && wanted != Long.parseLong(guest.group(1))) {
                continue;
            }
            var directory = guest.group(3).equals("qemu") ? "qemu-server" : guest.group(3);
            byte[] content;
            try {
                content = tree.content("nodes/" + guest.group(2) + "/" + directory + "/" + guest.group(1) + ".conf");
            } catch (TreeException e) {
                if (e.error() != TreeError.ENOENT) {
                    throw e;
                }
                continue; // it was moved or deleted meanwhile
            }
            if (wanted != 0 && content.length == 0) {
                throw new Refusal(Refusal.EIO);
            }
            exists = true;
            var values = values(new String(content, UTF_8), properties);
            if (!values.isEmpty()) {
                entries.add("\"" + guest.group(1) + "\":{" + String.join(",", values) + "}");
            }
        }
        if (!exists) {
            throw new Refusal(Refusal.ENOENT);
        }
        return "{\n" + String.join(",\n", entries) + "\n}\n";
    }

    /** Snapshots and pending changes follow the first section header, and do not count. */
    private static Collection<String> values(String configuration, Set<String> properties) {
        var values = new LinkedHashMap<String, String>();
        configuration
                .replaceFirst("^\uFEFF", "")
                .lines()
                .takeWhile(line -> !line.startsWith("["))
                .forEach(line -> {
                    var parts = line.split(":", 2);
                    if (parts.length == 2 && properties.contains(parts[0]) && !parts[1].isBlank()) {
                        values.put(parts[0], StatusJson.quoted(parts[0]) + ":" + StatusJson.quoted(parts[1].strip()));
                    }
                });
        return values.values();
    }
}
