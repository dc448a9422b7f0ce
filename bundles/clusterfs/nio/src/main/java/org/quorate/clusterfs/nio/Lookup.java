package org.quorate.clusterfs.nio;

import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Finds entries as the kernel does on the mount: name by name, through links, with {@code .} and {@code ..}. */
record Lookup(ClusterTree tree) {
    /** As on Linux. */
    private static final int MAX_LINKS = 40;

    /**
     * Where a path leads.
     *
     * @param path as the tree wants it, without links
     * @param entry what is there; null if its directory is there and it is not
     */
    record Place(String path, @Nullable TreeEntry entry) {}

    /** Where a path leads, of which something is there. */
    record Existing(String path, TreeEntry entry) {}

    Existing existing(TreePath path, boolean follow) throws FileSystemException {
        var place = place(path, follow);
        if (place.entry() == null) {
            throw new NoSuchFileException(path.toString());
        }
        return new Existing(place.path(), place.entry());
    }

    Place place(TreePath path, boolean follow) throws FileSystemException {
        var names = new ArrayDeque<>(path.names());
        var way = new ArrayDeque<>(List.of(root(path)));
        int links = 0;
        while (!names.isEmpty()) {
            var name = names.remove();
            var here = way.getLast();
            if (here.kind() != Kind.DIRECTORY) {
                throw Refusals.of(TreeError.ENOTDIR, path);
            }
            if (name.equals("..") && way.size() > 1) {
                way.removeLast();
            }
            if (name.equals("..") || name.equals(".")) {
                continue;
            }
            var child = tree.child(here.inode(), name).orElse(null);
            if (child == null && names.isEmpty()) {
                return new Place(path(way, name), null);
            }
            if (child == null) {
                throw new NoSuchFileException(path.toString());
            }
            if (child.kind() == Kind.LINK && (follow || !names.isEmpty())) {
                if (++links > MAX_LINKS) {
                    throw new FileSystemLoopException(path.toString());
                }
                Arrays.asList(target(child, path).split("/")).reversed().forEach(names::addFirst);
            } else {
                way.addLast(child);
            }
        }
        return new Place(path(way, ""), way.getLast());
    }

    /** What a link says; it is relative to its directory. */
    String target(TreeEntry link, Path path) throws FileSystemException {
        try {
            return new String(tree.content(link.inode()), StandardCharsets.UTF_8);
        } catch (TreeException gone) {
            throw Refusals.of(gone, path, null);
        }
    }

    private TreeEntry root(Path path) throws FileSystemException {
        try {
            return tree.entry("");
        } catch (TreeException e) {
            throw Refusals.of(e, path, null);
        }
    }

    private static String path(ArrayDeque<TreeEntry> way, String last) {
        var above = way.stream().skip(1).map(TreeEntry::name).collect(Collectors.joining("/"));
        return last.isEmpty() || above.isEmpty() ? above + last : above + "/" + last;
    }
}
