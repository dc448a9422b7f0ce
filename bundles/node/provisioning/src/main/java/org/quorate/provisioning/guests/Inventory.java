package org.quorate.provisioning.guests;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;

/**
 * What a joining node must know about the cluster to check its guests.
 *
 * @param files an excerpt of the cluster file system, in which the files of guests are empty
 * @param volumes the IDs of the disks on shared storage
 * @param gaps what could not be read, with the reason
 */
public record Inventory(FileSet files, List<String> volumes, List<String> gaps) {
    /** The path of the HA resources. */
    public static final String HA_RESOURCES = "ha/resources.cfg";

    private static final List<String> WHOLE_FILES =
            List.of(StorageConfig.FILE, FirewallFile.CLUSTER, HA_RESOURCES, ReplicationConfig.FILE, JobsConfig.FILE);

    /** Returns the text of the files that an inventory needs. */
    public static SortedMap<String, String> excerpt(FileSet tree) {
        var texts = new TreeMap<String, String>();
        tree.guests().values().forEach(guest -> texts.put(guest.path(), ""));
        tree.files().keySet().stream()
                .filter(path -> FirewallFile.guestOf(path).isPresent())
                .forEach(path -> texts.put(path, ""));
        WHOLE_FILES.stream().filter(tree::has).forEach(path -> texts.put(path, tree.text(path)));
        texts.put(FileSet.USERS, tree.userLines(Set.of("pool", "acl")));
        return texts;
    }

    /** Returns the IDs of the shared storages for disks that are enabled on a member. */
    public static List<String> sharedStorages(FileSet files, String member) {
        return files.storages().storages().stream()
                .filter(storage -> storage.isShared() && storage.isOn(member))
                .filter(storage -> storage.content().contains("images")
                        || storage.content().contains("rootdir"))
                .map(StorageDefinition::id)
                .toList();
    }
}
