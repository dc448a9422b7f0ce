package org.quorate.tree;

import java.time.Duration;
import java.util.Arrays;

/** Implements {@link ClusterTree#update} with the other operations of the file system. */
final class FileUpdate {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 8;

    private FileUpdate() {}

    static <E extends Exception> boolean run(ClusterTree tree, String path, FileEdit<E> edit)
            throws E, TreeException, InterruptedException {
        try (var lock = lock(tree, path)) {
            var current = read(tree, path);
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                var next = edit.apply(current.clone());
                if (Arrays.equals(next, current)) {
                    return false;
                }
                int slash = path.lastIndexOf('/');
                if (slash > 0) {
                    tree.makeFolders(path.substring(0, slash));
                }
                var latest = read(tree, path);
                if (Arrays.equals(latest, current)) {
                    if (!lock.isHeld()) {
                        throw busy(path, "its lock was lost");
                    }
                    ClusterTree.await(tree.put(path, next));
                    return true;
                }
                current = latest;
            }
            throw busy(path, "another writer keeps changing the file without its lock");
        }
    }

    private static ClusterLock lock(ClusterTree tree, String path) throws TreeException, InterruptedException {
        try {
            return tree.lock(lockName(path), LOCK_TIMEOUT);
        } catch (TreeException e) {
            throw e.whileChanging(path);
        }
    }

    /** Returns the lock that release 0.1.0 takes for a file. The names must not change: old and new nodes exclude each other by them. */
    private static String lockName(String path) {
        return switch (path) {
            case "priv/shadow.cfg", "priv/token.cfg", "priv/tfa.cfg" -> "file-user_cfg";
            case "priv/authorized_keys" -> "file-authorized_keys";
            case "priv/join-tokens" -> "file-join_tokens";
            default -> path.startsWith("ha/") ? "domain-ha" : "file-" + path.replaceAll("[^A-Za-z0-9_-]", "_");
        };
    }

    private static byte[] read(ClusterTree tree, String path) throws TreeException, InterruptedException {
        ClusterTree.await(tree.sync());
        return tree.contentOrEmpty(path);
    }

    private static TreeException busy(String path, String reason) {
        return new TreeException(
                TreeError.EBUSY, "update " + path + ": " + reason + "; nothing was written, try again");
    }
}
