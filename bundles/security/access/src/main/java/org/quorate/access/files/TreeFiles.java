package org.quorate.access.files;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Small files of the tree. Who changes one waits until all nodes have it. */
public final class TreeFiles {
    private final ClusterTree tree;

    /** Over this tree. */
    public TreeFiles(ClusterTree tree) {
        this.tree = tree;
    }

    /** What a file has, if it is there. */
    public Optional<byte[]> content(String path) {
        try {
            return Optional.of(tree.content(path));
        } catch (TreeException e) {
            return Optional.empty();
        }
    }

    /** Returns the content as text, without a byte order mark; empty if the file does not exist. */
    public String text(String path) {
        return content(path)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .map(text -> text.startsWith("\uFEFF") ? text.substring(1) : text)
                .orElse("");
    }

    /** Takes a lock in order to change a file. A refusal for lack of quorum names the file. */
    public ClusterLock lock(String name, Duration timeout, String path) throws TreeException, InterruptedException {
        try {
            return tree.lock(name, timeout);
        } catch (TreeException e) {
            throw e.whileChanging(path);
        }
    }

    /** Replaces or makes a file, and the folders above it. */
    public void put(String path, byte[] content) throws TreeException, InterruptedException {
        int slash = path.lastIndexOf('/');
        if (slash > 0) {
            tree.makeFolders(path.substring(0, slash));
        }
        ClusterTree.await(tree.put(path, content));
    }

    /** Replaces the lines that begin with a prefix by one line at the end. Other lines keep their bytes. */
    public void replaceLine(String path, String start, String line) throws TreeException, InterruptedException {
        new KeyedLines(this, path).replace(start, line);
    }

    /** Removes the lines that begin with a prefix. Other lines keep their bytes. */
    public void removeLine(String path, String start) throws TreeException, InterruptedException {
        new KeyedLines(this, path).remove(start);
    }

    /** Removes a file. */
    public void delete(String path) throws TreeException, InterruptedException {
        ClusterTree.await(tree.delete(path));
    }
}
