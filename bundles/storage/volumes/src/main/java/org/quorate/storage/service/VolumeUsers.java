package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Finds the guests whose configuration refers to a volume, including snapshots, pending changes and unused disks. */
record VolumeUsers(Definitions definitions) {
    private static final Pattern LINE = Pattern.compile("([^#:=\\s]+)\\s*[:=]\\s*(.*)");

    /** Throws if a guest uses the volume. Catches up with the cluster first, and therefore needs quorum. */
    void requireUnused(Volume volume) throws StorageException, InterruptedException {
        try {
            ClusterTree.await(definitions.tree().sync());
            for (var node : children("nodes")) {
                for (var type : List.of("qemu-server", "lxc")) {
                    for (var file : children("nodes/" + node + "/" + type)) {
                        if (file.matches("[0-9]+\\.conf")) {
                            check(volume, node, "nodes/" + node + "/" + type + "/" + file, file.replace(".conf", ""));
                        }
                    }
                }
            }
        } catch (TreeException e) {
            throw new StorageException(
                    "cannot check whether a guest uses volume " + volume.id() + ": " + e.getMessage(), e);
        }
    }

    private List<String> children(String path) throws TreeException {
        try {
            var tree = definitions.tree();
            return tree.list(tree.entry(path).inode()).stream()
                    .map(TreeEntry::name)
                    .toList();
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT || e.error() == TreeError.ENOTDIR) {
                return List.of();
            }
            throw e;
        }
    }

    private void check(Volume volume, String node, String path, String guest) throws StorageException, TreeException {
        // A configuration that has just moved or was deleted fails the check, instead of counting as empty.
        var lines = new String(definitions.tree().content(path), UTF_8)
                .lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(line -> line.matches())
                .toList();
        boolean migrating = lines.stream()
                .anyMatch(line -> line.group(1).equals("lock") && line.group(2).equals("migrate"));
        if (migrating
                && volume.owner().isPresent()
                && guest.equals(Long.toString(volume.owner().getAsLong()))) {
            throw new StorageException("volume " + volume.id() + " belongs to guest " + guest
                    + ", which is migrating; wait for the migration");
        }
        if (!volume.shared() && !node.equals(definitions.node())) {
            return; // the same ID means another volume on that node
        }
        for (var line : lines) {
            if (refersTo(line.group(2), volume)) {
                throw new StorageException("volume " + volume.id() + " is used by guest " + guest + " as "
                        + line.group(1) + "; remove it from the guest first");
            }
        }
    }

    private static boolean refersTo(String value, Volume volume) {
        return Stream.concat(Stream.of(value), Stream.of(value.split(",")))
                .map(part -> part.strip().replaceFirst("^[a-z_]+=", ""))
                .anyMatch(part -> withoutBase(part).equals(withoutBase(volume.id()))
                        || (part + "/").startsWith(volume.path() + "/"));
    }

    /** A linked clone can be named with or without its base image. */
    private static String withoutBase(String id) {
        return id.replaceFirst(":(?:[0-9]+/)?base-[^/]+/", ":");
    }
}
