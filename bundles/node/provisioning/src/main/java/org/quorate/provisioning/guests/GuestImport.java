package org.quorate.provisioning.guests;

import java.io.IOException;
import java.util.ArrayList;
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
        // An earlier attempt may have imported a guest, but not its pool.
        var members = new HashSet<>(ids(cluster.guestsOf(node)));
        members.addAll(ids(accepted));
        ids(refused).forEach(members::remove);
        try {
            tree.update(
                    FileSet.USERS,
                    content -> pools.merge(UserConfig.parse(content), members, acceptedStorages)
                            .bytes());
        } catch (TreeException e) {
            // The guests are in use from now on, so the next attempt must not write them again.
            staged.write(Belongings.select(own, refused, storages, own.text(FileSet.USERS))
                    .files());
            throw e;
        }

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
            // An interrupted import has written it, and it may have been in use since.
            return other.isVersionOf(guest)
                    ? Optional.empty()
                    : Optional.of(guest + " is not imported, because its ID is now in use by " + other + " on "
                            + other.node() + "; if that is the same guest, delete "
                            + staged.directory().resolve(guest.path()) + ", and otherwise move that one to a free ID");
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
            if (cluster.has(lineage) && !cluster.guests().containsKey(guest.id())) {
                ClusterTree.await(tree.delete(lineage)); // it describes the replicas of an earlier guest
            }
        }
        var configurations = new ArrayList<String>();
        var companions = new ArrayList<String>();
        for (var guest : guests) {
            // The files that the cluster has of an imported guest are newer than the staged ones.
            boolean isNew = !cluster.guests().containsKey(guest.id());
            if (isNew) {
                configurations.add(guest.path());
            }
            guest.companions().stream()
                    .filter(path -> own.has(path) && (isNew || !cluster.has(path)))
                    .forEach(companions::add);
        }
        putAll(own, configurations);
        putAll(own, companions);
    }

    private void putAll(FileSet own, List<String> paths) throws TreeException, InterruptedException {
        var writes = new ArrayList<CompletableFuture<Long>>();
        for (var path : paths) {
            tree.makeFolders(path.substring(0, path.lastIndexOf('/')));
            writes.add(tree.put(path, own.bytes(path)));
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
