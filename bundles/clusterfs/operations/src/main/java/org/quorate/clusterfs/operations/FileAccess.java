package org.quorate.clusterfs.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.TreePath;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Reads and changes entries by their clean paths, and reports failures as {@link OperationException}. Thread safe. */
record FileAccess(ClusterTree tree) {

    interface Change {
        void run() throws TreeException, InterruptedException;
    }

    FileReplies.Listing list(String path) {
        try {
            var entry = tree.entry(path);
            var children = new ArrayList<FileReplies.Item>();
            if (entry.kind() == TreeEntry.Kind.DIRECTORY) {
                for (var child : tree.list(entry.inode())) {
                    children.add(item(path.isEmpty() ? child.name() : path + "/" + child.name(), child));
                }
            }
            return new FileReplies.Listing(item(path, entry), children);
        } catch (TreeException e) {
            throw unreadable("'" + path + "'", e);
        }
    }

    private FileReplies.Item item(String path, TreeEntry entry) throws TreeException {
        return new FileReplies.Item(
                entry.name(),
                entry.kind().name().toLowerCase(Locale.ROOT),
                entry.size(),
                Integer.toUnsignedLong(entry.mtimeSeconds()),
                isGenerated(entry),
                entry.kind() == TreeEntry.Kind.LINK
                        ? Optional.of(new String(tree.content(entry.inode()), UTF_8))
                        : Optional.empty(),
                FilePaths.guard(path));
    }

    private static boolean isGenerated(TreeEntry entry) {
        return entry.inode() < 0;
    }

    /** Returns the content of a file, in a version of this node's history if one is given. */
    byte[] read(String path, @Nullable String version) {
        var place = version == null ? path : TreePath.HISTORY + "/" + version + "/" + path;
        try {
            if (path.isEmpty() || tree.entry(place).kind() != TreeEntry.Kind.FILE) {
                throw OperationException.invalid("path", "must name a file, not a directory or link");
            }
            return tree.content(place);
        } catch (TreeException e) {
            throw unreadable(
                    "file '" + path + "'"
                            + (version == null ? "" : " in version " + version + " of this node's history"),
                    e);
        }
    }

    private static OperationException unreadable(String what, TreeException e) {
        return e.error() == TreeError.ENOENT || e.error() == TreeError.ENOTDIR
                ? OperationException.notFound(what)
                : OperationException.conflict(e.getMessage());
    }

    /** Reads the body of a request, up to the size limit of a file. */
    byte[] receive(String path, InputStream body) throws IOException {
        var content = body.readNBytes(tree.maxFileBytes() + 1);
        if (content.length > tree.maxFileBytes()) {
            throw new OperationException(
                    OperationException.Kind.TOO_LARGE,
                    path + ": a file in the cluster file system can have at most " + tree.maxFileBytes() + " bytes");
        }
        return content;
    }

    /** Returns a line of text if one is given, and otherwise the input. */
    byte[] receive(String path, Optional<String> line, InputStream input) throws IOException {
        return line.isPresent() ? (line.get() + "\n").getBytes(UTF_8) : receive(path, input);
    }

    /** Replaces or creates a file, and its directories. */
    void write(String path, byte[] content, DigestParameter digest, boolean onlyNew) throws InterruptedException {
        requireReplicated(path, true);
        perform(() -> tree.update(path, current -> {
            if (onlyNew) {
                requireAbsent("path", path);
            }
            digest.check(path, current);
            if (content.length == 0 && !tree.has(path)) {
                performLocked(() -> create(path)); // an update does not distinguish a missing file from an empty one
            }
            return content;
        }));
    }

    private void create(String path) throws TreeException, InterruptedException {
        makeParents(path);
        ClusterTree.await(tree.create(path));
    }

    private void makeParents(String path) throws TreeException, InterruptedException {
        if (path.contains("/")) {
            tree.makeFolders(path.substring(0, path.lastIndexOf('/')));
        }
    }

    void createDirectory(String path) throws InterruptedException {
        requireAbsent("path", path);
        perform(() -> tree.makeFolders(path));
    }

    void rename(String path, String target, DigestParameter digest) throws InterruptedException {
        change(path, digest, () -> {
            requireAbsent("target", target);
            ClusterTree.await(tree.rename(path, target));
        });
    }

    void delete(String path, DigestParameter digest) throws InterruptedException {
        change(path, digest, () -> ClusterTree.await(tree.delete(path)));
    }

    private void change(String path, DigestParameter digest, Change operation) throws InterruptedException {
        requireReplicated(path, false);
        if (isFile(path)) {
            whileUnchanged(path, digest, operation);
        } else if (digest.expected().isPresent()) {
            throw OperationException.invalid("digest", "applies only to files, and " + path + " is a directory");
        } else {
            perform(operation);
        }
    }

    /** Returns whether an entry is a file; fails with status 404 if it does not exist. */
    boolean isFile(String path) {
        try {
            return tree.entry(path).kind() == TreeEntry.Kind.FILE;
        } catch (TreeException e) {
            throw unreadable("'" + path + "'", e);
        }
    }

    /** Runs an operation under the lock of a file, if the file has the digest. */
    void whileUnchanged(String path, DigestParameter digest, Change operation) throws InterruptedException {
        perform(() -> tree.update(path, current -> {
            digest.check(path, current);
            performLocked(operation);
            return current; // so that the update neither writes nor repeats
        }));
    }

    private void requireAbsent(String parameter, String path) {
        if (tree.has(path)) {
            throw OperationException.invalid(parameter, "'" + path + "' already exists; choose another name");
        }
    }

    private void requireReplicated(String path, boolean mustBeFile) {
        try {
            var entry = tree.entry(path);
            if (isGenerated(entry)) {
                throw OperationException.invalid(
                        "path", "'" + path + "' is generated by the node and cannot be changed");
            }
            if (mustBeFile && entry.kind() != TreeEntry.Kind.FILE) {
                throw OperationException.invalid("path", "'" + path + "' is a directory; name a file");
            }
        } catch (TreeException _) {
            // The change creates the entry, or reports why it cannot.
        }
    }

    /** Unlike {@link #perform}, throws no checked exception. */
    private static void performLocked(Change operation) {
        try {
            perform(operation);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw OperationException.conflict("the node is shutting down; check whether the change was made");
        }
    }

    static void perform(Change operation) throws InterruptedException {
        try {
            operation.run();
        } catch (TreeException e) {
            throw OperationException.conflict(e.getMessage()
                    + (e.mayHaveBeenApplied()
                            ? "; the change may still be applied, so check before you repeat it"
                            : ""));
        }
    }
}
