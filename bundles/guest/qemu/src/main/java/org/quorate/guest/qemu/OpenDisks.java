package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.quorate.guest.GuestSpec;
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

    /** Throws unless the process has the volume of a key open under that key. Commands address a drive by its key, whatever file it has. */
    static void require(Qmp qmp, long pid, GuestSpec guest, String key) throws IOException, InterruptedException {
        var volume = Objects.requireNonNull(guest.volumes().get(key), () -> "the GuestSpec lacks the volume of " + key);
        var open = of(qmp, pid).get(key);
        if (open == null || !isSameFile(open, volume.path())) {
            throw new IOException("the configuration names " + volume.id() + ", but the running VM has "
                    + (open == null ? "no such drive" : open) + "; restart the VM, or restore its configuration");
        }
    }

    /** Throws if a drive is larger than a size, to which {@code block_resize} would cut it. */
    static void requireNotLarger(Qmp qmp, String key, long bytes) throws IOException, InterruptedException {
        var nodes = qmp.execute("query-named-block-nodes", Map.of("flat", true)).asJsonArray();
        for (var node : nodes.getValuesAs(JsonObject.class)) {
            long size =
                    node.getJsonObject("image").getJsonNumber("virtual-size").longValue();
            if (node.getString("node-name").equals(Machines.blockNode(key)) && size > bytes) {
                throw new IOException(
                        "the running VM sees " + (size >> 20) + " MiB, and a disk cannot shrink; restart the VM");
            }
        }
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
