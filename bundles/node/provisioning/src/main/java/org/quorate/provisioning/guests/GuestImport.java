package org.quorate.provisioning.guests;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.support.StagedGuests;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Writes the staged files of a node into its cluster file system. A file stays staged until its write is acknowledged, and every step can
 * be repeated, so the import may be interrupted at any point.
 */
public record GuestImport(ClusterTree tree, StagedGuests staged, String node) {
    /** The number of writes that wait for their acknowledgement together. */
    private static final int BATCH = 64;

    /**
     * Imports what it can, and blocks meanwhile. A guest or storage whose name the cluster has given to another one since the join was checked
     * stays staged, with the reason in {@link StagedGuests#obstacles}.
     *
     * @return the number of guests that were imported
     */
    public int run() throws TreeException, FormatException, IOException, InterruptedException {
        ClusterTree.await(tree.sync());
        var own = new FileSet(staged.read());
        var storages =
                SectionFile.parse(StorageConfig.FILE, SectionSyntax.STANDARD, own.bytes(StorageConfig.FILE))
                        .sections()
                        .stream()
                        .map(StorageDefinition::new)
                        .toList();
        tree.update(StorageConfig.FILE, content -> StorageMerge.merge(storages, node, content));

        var cluster = FileSet.of(tree.snapshot());
        var obstacles = new ArrayList<String>();
        var refusedStorages = new HashSet<String>();
        for (var storage : storages) {
            StorageMerge.conflict(storage, cluster.storages()).ifPresent(conflict -> {
                refusedStorages.add(storage.id());
                obstacles.add(conflict + "; rename it in the cluster, or in the files below " + staged.directory());
            });
        }
        var accepted = new ArrayList<Guest>();
        var refused = new ArrayList<Guest>();
        for (var guest : own.guests().values()) {
            var obstacle = obstacle(guest, cluster, refusedStorages);
            obstacle.ifPresent(obstacles::add);
            (obstacle.isPresent() ? refused : accepted).add(guest);
        }
        write(own, accepted, cluster);

        var pools = new PoolMerge(own);
        var acceptedStorages = storages.stream()
                .map(StorageDefinition::id)
                .filter(id -> !refusedStorages.contains(id))
                .toList();
        tree.update(
                FileSet.USERS,
                content -> pools.merge(UserConfig.parse(content), ids(accepted), acceptedStorages)
                        .bytes());

        if (obstacles.isEmpty()) {
            staged.delete();
        } else {
            var remaining = storages.stream()
                    .filter(storage -> refusedStorages.contains(storage.id()))
                    .toList();
            staged.write(Belongings.select(own, refused, remaining, pools.having(ids(refused), refusedStorages))
                    .files());
            staged.setObstacles(obstacles);
        }
        return accepted.size();
    }

    private static List<Long> ids(List<Guest> guests) {
        return guests.stream().map(Guest::id).toList();
    }

    private Optional<String> obstacle(Guest guest, FileSet cluster, Set<String> refusedStorages) {
        var other = cluster.guests().get(guest.id());
        if (other != null) {
            // An equal file at the same path is that of an interrupted import.
            return other.equals(guest)
                    ? Optional.empty()
                    : Optional.of(guest + " is not imported, because its ID is now in use by " + other + " on "
                            + other.node() + "; destroy that guest, or delete "
                            + staged.directory().resolve(guest.path()) + " to give this one up");
        }
        return guest.volumes().stream()
                .map(VolumeId::storage)
                .filter(refusedStorages::contains)
                .findFirst()
                .map(storage -> guest + " is not imported, because it uses the storage " + storage
                        + "; resolve the conflict of that storage");
    }

    /** The configurations go first. The file system refuses a second one for an ID, so the other files never replace another guest's. */
    private void write(FileSet own, List<Guest> guests, FileSet cluster) throws TreeException, InterruptedException {
        for (var guest : guests) {
            var lineage = ReplicaGuard.LINEAGE + "/" + guest.id();
            if (cluster.has(lineage) && !cluster.has(guest.path())) {
                ClusterTree.await(tree.delete(lineage)); // it describes the replicas of an earlier guest
            }
        }
        putAll(own, guests.stream().map(Guest::path).toList(), cluster);
        putAll(
                own,
                guests.stream()
                        .flatMap(guest -> guest.companions().stream())
                        .filter(own::has)
                        .toList(),
                cluster);
    }

    private void putAll(FileSet own, List<String> paths, FileSet cluster) throws TreeException, InterruptedException {
        var writes = new ArrayList<CompletableFuture<Long>>();
        for (var path : paths) {
            if (!cluster.has(path) || !Arrays.equals(cluster.bytes(path), own.bytes(path))) {
                tree.makeFolders(path.substring(0, path.lastIndexOf('/')));
                writes.add(tree.put(path, own.bytes(path)));
            }
            if (writes.size() == BATCH) {
                awaitAll(writes);
            }
        }
        awaitAll(writes);
    }

    private static void awaitAll(List<CompletableFuture<Long>> writes) throws TreeException, InterruptedException {
        ClusterTree.await(CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)));
        writes.clear();
    }
}
