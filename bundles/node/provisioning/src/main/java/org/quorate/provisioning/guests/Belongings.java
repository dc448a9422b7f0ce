package org.quorate.provisioning.guests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;

/** Selects what a standalone node brings into a cluster. Everything else, including users and secrets, stays behind. */
public final class Belongings {
    private Belongings() {}

    /** Returns the node's guests with their other files, its storage definitions and its pools. */
    public static FileSet of(FileSet tree, String node) {
        return select(tree, tree.guestsOf(node), storages(tree, node), tree.userLines(Set.of("pool")));
    }

    /**
     * Returns the path of a file that identifies the node's original cluster file system below Proxmox VE, where another program replaces
     * it. While the file is visible, the staged files are only a copy.
     */
    public static String originMark(String node) {
        return "nodes/" + node + "/keep-guests";
    }

    /** Returns the node whose {@link #originMark} is in a file system that belongs to no cluster. */
    public static Optional<String> markedNode(FileSet tree) {
        return tree.files().keySet().stream()
                .filter(path -> path.matches(originMark("[^/]+")) && !tree.has("corosync.conf"))
                .map(path -> path.split("/", -1)[1])
                .findFirst();
    }

    /** Returns the storages that are enabled on the node, or that its guests use. */
    static List<StorageDefinition> storages(FileSet tree, String node) {
        var used = tree.guestsOf(node).stream()
                .flatMap(guest -> guest.volumes().stream())
                .map(VolumeId::storage)
                .collect(Collectors.toSet());
        return tree.storages().storages().stream()
                .filter(storage -> storage.isOn(node) || used.contains(storage.id()))
                .toList();
    }

    static FileSet select(FileSet tree, Collection<Guest> guests, List<StorageDefinition> storages, String pools) {
        var files = new TreeMap<String, byte[]>();
        for (var guest : guests) {
            files.put(guest.path(), tree.bytes(guest.path()));
            guest.companions().stream().filter(tree::has).forEach(path -> files.put(path, tree.bytes(path)));
        }
        var definitions = storages.stream()
                .map(storage -> section(storage.type(), storage.id(), StorageMerge.withoutSecrets(storage)))
                .collect(Collectors.joining());
        files.put(StorageConfig.FILE, definitions.getBytes(UTF_8));
        files.put(FileSet.USERS, pools.getBytes(UTF_8));
        return new FileSet(files);
    }

    /** Returns the text of a section of a file such as {@code storage.cfg}. */
    public static String section(String type, String name, Map<String, String> properties) {
        return properties.entrySet().stream()
                .map(property -> "\t" + property.getKey() + " " + property.getValue() + "\n")
                .collect(Collectors.joining("", type + ": " + name + "\n", "\n"));
    }
}
