package org.quorate.conditions.service;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.conditions.election.Term;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Stores term N as the directory {@code priv/leader/N}, which contains the file {@code released} after a clean handover. Methods block. */
final class TermFiles {
    private static final String DIRECTORY = "priv/leader";
    private static final String RELEASED = "released";

    private final ClusterTree tree;

    TermFiles(ClusterTree tree) {
        this.tree = tree;
    }

    /** Returns the latest term as of a moment after the call began. */
    Optional<Term> latest() throws TreeException, InterruptedException {
        ClusterTree.await(tree.sync());
        return terms().stream()
                .max(Comparator.comparingLong(TermFiles::number))
                .map(entry -> new Term(
                        number(entry),
                        tree.writer(entry.inode()).orElse(0),
                        tree.child(entry.inode(), RELEASED).isPresent()));
    }

    /** Returns the version that created the term; empty if another node was first. */
    OptionalLong claim(long number) throws TreeException, InterruptedException {
        tree.makeFolders(DIRECTORY);
        var created = tree.mkdir(path(number));
        try {
            ClusterTree.await(created);
        } catch (TreeException e) {
            if (e.error() == TreeError.EEXIST) {
                return OptionalLong.empty();
            }
            throw e;
        }
        deleteBefore(number);
        return OptionalLong.of(created.join());
    }

    /** Does not wait: the next claim deletes whatever remains. */
    private void deleteBefore(long number) throws TreeException {
        for (var entry : terms()) {
            if (number(entry) < number) {
                if (tree.child(entry.inode(), RELEASED).isPresent()) {
                    var _ = tree.delete(path(number(entry)) + "/" + RELEASED);
                }
                var _ = tree.delete(path(number(entry)));
            }
        }
    }

    void release(long number) throws TreeException, InterruptedException {
        ClusterTree.await(tree.create(path(number) + "/" + RELEASED));
    }

    private List<TreeEntry> terms() throws TreeException {
        if (!tree.has(DIRECTORY)) {
            return List.of();
        }
        return tree.list(tree.entry(DIRECTORY).inode()).stream()
                .filter(entry -> entry.name().matches("[1-9][0-9]{0,17}"))
                .toList();
    }

    private static long number(TreeEntry entry) {
        return Long.parseLong(entry.name());
    }

    private static String path(long number) {
        return DIRECTORY + "/" + number;
    }
}
