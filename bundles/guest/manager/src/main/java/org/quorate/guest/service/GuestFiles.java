package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.jobs.ProgressStore;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * Reads and writes the files of guests. A writer holds the guest's {@linkplain Reservations reservation} and needs no cluster lock,
 * because only the owner writes a file, and the file system refuses a second file with the same ID.
 *
 * @param node the name of this node
 */
record GuestFiles(ClusterTree tree, String node) {
    private static final long MAX_ID = 999_999_999;

    /** Returns the current parsed configuration of the cluster. */
    ClusterView view() {
        return ClusterView.of(tree);
    }

    /** Finds a guest on any node, in this node's replica. */
    Optional<GuestFile> find(long id) {
        return view().guests().find(id).map(GuestFile::new);
    }

    /** Reads a guest of any node. */
    GuestFile anywhere(GuestId guest) throws GuestException {
        var file = find(guest.id()).orElseThrow(() -> new GuestException(Kind.NOT_FOUND, guest + " does not exist"));
        if (!file.guest().equals(guest)) {
            throw new GuestException(Kind.NOT_FOUND, guest + " does not exist; this ID belongs to " + file.guest());
        }
        return file;
    }

    /** Reads a guest of this node. Without quorum, the result can be outdated. */
    GuestFile local(GuestId guest) throws GuestException {
        var file = anywhere(guest);
        if (!file.node().equals(node)) {
            throw new GuestException(
                    Kind.NOT_FOUND,
                    guest + " does not exist on node " + node + "; repeat the request on node " + file.node());
        }
        return file;
    }

    /** Reads a guest of this node, after catching up with every change that the cluster has acknowledged. Needs quorum. */
    GuestFile committed(GuestId guest) throws GuestException, InterruptedException {
        sync(guest);
        return local(guest);
    }

    void sync(GuestId guest) throws GuestException, InterruptedException {
        try {
            ClusterTree.await(tree.sync());
        } catch (TreeException e) {
            throw tree.status().quorate()
                    ? guest.error(Kind.CONFLICT, e)
                    : guest.error(Kind.CONFLICT, "node " + node + " has no quorum; run 'pvecm explain' to see why");
        }
    }

    /** Lists the guests of a node by ascending ID. */
    List<GuestId> list(String owner) {
        return entries(owner)
                .map(entry -> new GuestId(entry.type(), entry.id()))
                .toList();
    }

    /** Returns the files of a node's guests by ascending ID, without parsing them. */
    Stream<GuestEntry> entries(String owner) {
        return view().guests().on(owner).stream().filter(entry -> entry.id() <= MAX_ID);
    }

    /** Reads all guests of a node. */
    List<GuestFile> readAll(String owner) {
        return entries(owner).map(GuestFile::new).toList();
    }

    /** Lists the nodes that have a directory, beginning with this one. */
    List<String> nodes() {
        return Stream.concat(Stream.of(node), children("nodes")).distinct().toList();
    }

    Stream<String> children(String directory) {
        try {
            return tree.list(tree.entry(directory).inode()).stream().map(TreeEntry::name);
        } catch (TreeException _) {
            return Stream.empty();
        }
    }

    Optional<GuestFile> read(GuestId guest, String owner) {
        return view().guests().find(guest.type(), owner, guest.id()).map(GuestFile::new);
    }

    DatacenterConfig datacenter() {
        return view().datacenter();
    }

    /** Reads any file; a missing one is empty. */
    byte[] bytes(String path) throws GuestException {
        return content(path).orElse(new byte[0]);
    }

    private Optional<byte[]> content(String path) throws GuestException {
        try {
            return Optional.of(tree.content(path));
        } catch (TreeException e) {
            if (Set.of(TreeError.ENOENT, TreeError.ENOTDIR, TreeError.EISDIR).contains(e.error())) {
                return Optional.empty();
            }
            throw new GuestException(Kind.FAILED, "cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    /** Claims an ID in the whole cluster, with a file that holds only a lock. */
    GuestFile create(GuestId guest, String lock) throws GuestException, InterruptedException {
        sync(guest);
        requireUnused(guest);
        var content = ("lock: " + lock + "\n").getBytes(UTF_8);
        var file = new GuestFile(guest, node, content);
        try {
            delete(guest, ReplicaGuard.LINEAGE + "/" + guest.id()); // Any replica belongs to an earlier guest.
            delete(guest, ProgressStore.path(guest.id()));
            createDirectory(file.path());
            ClusterTree.await(tree.put(file.path(), content));
            return file;
        } catch (TreeException e) {
            if (e.error() == TreeError.EEXIST) {
                requireUnused(guest);
            }
            throw failure(guest, e);
        }
    }

    void requireUnused(GuestId guest) throws GuestException {
        var other = find(guest.id());
        if (other.isPresent()) {
            throw new GuestException(
                    Kind.CONFLICT,
                    other.get().guest() + " already exists on node "
                            + other.get().node() + "; choose another ID");
        }
    }

    /**
     * Writes an edit, unless the file has changed since it was read.
     *
     * @throws GuestException {@code FAILED} if the outcome is unknown; any other kind if nothing was written
     */
    GuestFile write(GuestFile before, GuestEditor edit) throws GuestException, InterruptedException {
        var guest = before.guest();
        if (!committed(guest).config().digest().equals(before.config().digest())) {
            throw guest.error(Kind.CONFLICT, before.path() + " was changed by another program; try again");
        }
        var after = new GuestFile(guest, node, edit.bytes());
        if (!after.config().digest().equals(before.config().digest())) {
            await(guest, tree.put(before.path(), edit.bytes()));
        }
        return after;
    }

    void move(GuestId guest, String from, String to) throws GuestException, InterruptedException {
        var target = guest.type().path(to, guest.id());
        try {
            createDirectory(target);
        } catch (TreeException e) {
            throw guest.error(Kind.CONFLICT, e);
        }
        await(guest, tree.rename(guest.type().path(from, guest.id()), target));
    }

    /** Writes a file of a guest other than its configuration. */
    void put(GuestId guest, String path, byte[] content) throws GuestException, InterruptedException {
        try {
            createDirectory(path);
        } catch (TreeException e) {
            throw failure(guest, e);
        }
        await(guest, tree.put(path, content));
    }

    /** Deletes a file of a guest if it exists. */
    void delete(GuestId guest, String path) throws GuestException, InterruptedException {
        if (tree.has(path)) {
            await(guest, tree.delete(path));
        }
    }

    private void createDirectory(String file) throws TreeException, InterruptedException {
        tree.makeFolders(file.substring(0, file.lastIndexOf('/')));
    }

    private static void await(GuestId guest, CompletableFuture<?> change) throws GuestException, InterruptedException {
        try {
            ClusterTree.await(change);
        } catch (TreeException e) {
            throw failure(guest, e);
        }
    }

    static GuestException failure(GuestId guest, TreeException e) {
        return e.mayHaveBeenApplied()
                ? guest.error(
                        Kind.FAILED, e.getMessage() + "; the change may have been applied, so check the configuration")
                : guest.error(Kind.CONFLICT, e);
    }

    /** Returns whether this node has yet to replay a change of the guest's file in its own directory, such as a move to this node. */
    boolean mayReturn(GuestId guest) {
        return tree.isReplayPending(guest.type().path(node, guest.id()));
    }
}
