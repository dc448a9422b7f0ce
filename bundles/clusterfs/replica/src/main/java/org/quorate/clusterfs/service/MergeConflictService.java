package org.quorate.clusterfs.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.clusterfs.merge.ConflictRecord;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.MergeConflicts;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Reads and deletes the {@link ConflictRecord}s in the cluster file system. */
@Component(service = MergeConflicts.class)
public final class MergeConflictService implements MergeConflicts {
    private final ClusterTree tree;

    /** Creates the service for a cluster file system. */
    @Activate
    public MergeConflictService(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Unacknowledged> unacknowledged() {
        var merges = new ArrayList<Unacknowledged>();
        for (var entry : children(ConflictRecord.DIRECTORY)) {
            var directory = ConflictRecord.path(entry.name());
            merges.add(new Unacknowledged(entry.name(), directory, conflicts(directory)));
        }
        return merges;
    }

    private List<String> conflicts(String directory) {
        try {
            return ConflictRecord.conflicts(tree.content(directory + "/" + ConflictRecord.REPORT));
        } catch (TreeException _) {
            return List.of(); // the report is still being written, or has been deleted
        }
    }

    private List<TreeEntry> children(String path) {
        try {
            var entry = tree.entry(path);
            return entry.kind() == TreeEntry.Kind.DIRECTORY ? tree.list(entry.inode()) : List.of();
        } catch (TreeException _) {
            return List.of();
        }
    }

    @Override
    public void acknowledge(String id) throws TreeException, InterruptedException {
        var ids =
                children(ConflictRecord.DIRECTORY).stream().map(TreeEntry::name).toList();
        if (!ids.contains(id)) {
            throw new TreeException(
                    TreeError.ENOENT,
                    "merge " + id + " has no unacknowledged conflicts; "
                            + (ids.isEmpty() ? "there are none" : "use one of: " + String.join(", ", ids)));
        }
        delete(ConflictRecord.path(id));
    }

    /** Deletes the report last, so that an interrupted call leaves the conflicts listed. */
    private void delete(String path) throws TreeException, InterruptedException {
        var children = new ArrayList<>(children(path));
        children.sort(Comparator.comparing(child -> child.name().equals(ConflictRecord.REPORT)));
        for (var child : children) {
            delete(path + "/" + child.name());
        }
        try {
            tree.delete(path).get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TreeException refused)) {
                throw new IllegalStateException("cannot delete " + path, e);
            }
            if (refused.error() != TreeError.ENOENT) {
                throw refused;
            }
        }
    }
}
