package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.support.LocalFiles;
import org.quorate.support.RbdImage;

/** Asks a QEMU process which volumes it uses. */
public final class OpenDisks {
    private static final String PREFIX = "file-";

    private OpenDisks() {}

    /**
     * Returns the file or device of each drive that has a volume, by key. A file that has lost its name to another file gets the suffix
     * {@code (deleted)}, as in {@code /proc}.
     */
    public static Map<String, Path> of(Qmp qmp, long pid) throws IOException, InterruptedException {
        List<Path> descriptors;
        try (var entries = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            descriptors = entries.toList();
        }
        var disks = new TreeMap<String, Path>();
        var nodes = qmp.execute("query-named-block-nodes", Map.of("flat", true)).asJsonArray();
        for (var node : nodes.getValuesAs(JsonObject.class)) {
            var name = node.getString("node-name");
            if (name.startsWith(PREFIX)) {
                var file = node.getJsonObject("image").getString("filename");
                boolean rbd = node.getString("drv").equals("rbd");
                var path = rbd ? rbdImage(file).path() : Path.of(file);
                boolean open = rbd || descriptors.stream().anyMatch(descriptor -> isSameFile(descriptor, path));
                disks.put(name.substring(PREFIX.length()), open ? path : Path.of(path + " (deleted)"));
            }
        }
        return disks;
    }

    /** QEMU names a node that has no file by its options. */
    private static RbdImage rbdImage(String name) {
        try (var reader = JsonProvider.provider().createReader(new StringReader(name.replaceFirst("^json:", "")))) {
            var options = reader.readObject();
            return new RbdImage(
                    options.getString("pool"),
                    options.getString("namespace", ""),
                    options.getString("image"),
                    options.getString("user", ""),
                    options.getString("conf", ""));
        }
    }

    /** Returns whether two paths lead to one existing file, or name the same Ceph image. */
    public static boolean isSameFile(Path one, Path other) {
        return (Files.exists(one) || RbdImage.of(one).isPresent()) && LocalFiles.isSame(one, other);
    }
}
