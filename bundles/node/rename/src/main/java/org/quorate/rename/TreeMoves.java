package org.quorate.rename;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeFile;
import org.quorate.tree.TreeSnapshot;

/** Moves directories file by file, because only an empty one can be renamed. Every method can be repeated after an interruption. */
record TreeMoves(ClusterTree tree) {
    /** Changes that are submitted together share an fsync. */
    private static final int BATCH = 64;

    /** Returns the file at a path or the files below it, ordered by path. */
    static List<TreeFile> files(TreeSnapshot snapshot, String path) {
        return snapshot.file(path)
                .map(List::of)
                .orElseGet(() -> snapshot.files(path).stream()
                        .sorted(Comparator.comparing(TreeFile::path))
                        .toList());
    }

    /** Copies the selected files of a directory. */
    void copy(String from, String to, Predicate<String> selected) throws TreeException, InterruptedException {
        for (var file : files(tree.snapshot(), from)) {
            if (selected.test(file.path())) {
                ClusterTree.await(tree.put(prepareTarget(file, from, to), file.content()));
            }
        }
    }

    /** Moves the files, and leaves the directories. Of two files with the same target path, the later one stays. */
    void move(String from, String to) throws TreeException, InterruptedException {
        var snapshot = tree.snapshot();
        var pending = new ArrayList<CompletableFuture<?>>();
        for (var file : files(snapshot, from)) {
            var target = prepareTarget(file, from, to);
            boolean superseded = snapshot.file(target)
                    .filter(other -> other.version() > file.version())
                    .isPresent();
            pending.add(superseded ? tree.delete(file.path()) : tree.rename(file.path(), target));
            if (pending.size() == BATCH) {
                await(pending);
            }
        }
        await(pending);
    }

    private String prepareTarget(TreeFile file, String from, String to) throws TreeException, InterruptedException {
        var target = to + file.path().substring(from.length());
        int slash = target.lastIndexOf('/');
        if (slash > 0) {
            tree.makeFolders(target.substring(0, slash));
        }
        return target;
    }

    private static void await(List<CompletableFuture<?>> pending) throws TreeException, InterruptedException {
        for (var change : pending) {
            awaitUnlessGone(change);
        }
        pending.clear();
    }

    /** Deletes a file or an empty directory, if it exists. */
    void delete(String path) throws TreeException, InterruptedException {
        if (tree.has(path)) {
            awaitUnlessGone(tree.delete(path));
        }
    }

    /** Deletes a directory that has only directories below it. Fails if it has a file. */
    void deleteDirectories(String path) throws TreeException, InterruptedException {
        if (tree.has(path) && tree.entry(path).kind() == TreeEntry.Kind.DIRECTORY) {
            for (var child : tree.list(tree.entry(path).inode())) {
                deleteDirectories(path + "/" + child.name());
            }
            delete(path);
        }
    }

    private static void awaitUnlessGone(CompletableFuture<?> change) throws TreeException, InterruptedException {
        try {
            ClusterTree.await(change);
        } catch (TreeException e) {
            if (e.error() != TreeError.ENOENT) {
                throw e;
            }
        }
    }
}
