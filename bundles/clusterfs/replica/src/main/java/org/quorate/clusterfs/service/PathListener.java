package org.quorate.clusterfs.service;

import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeListener;

/** Selects the changes that concern one path, for {@link ClusterTree#watch}. Does not block. */
final class PathListener implements TreeListener {
    private final ClusterTree tree;
    private final String watched;
    private final Runnable onChange;

    PathListener(ClusterTree tree, String watched, Runnable onChange) {
        if (watched.startsWith("/") || watched.endsWith("/") || watched.contains("//")) {
            throw new IllegalArgumentException(
                    "cannot watch '" + watched + "': a path has no leading, trailing or repeated slash");
        }
        this.tree = tree;
        this.watched = watched;
        this.onChange = onChange;
    }

    /** A removed entry has no path any more; {@link #nameChanged} reports its removal. */
    @Override
    public void changed(long inode) {
        if (watched.isEmpty()
                || tree.path(inode).filter(path -> isWithin(path, watched)).isPresent()) {
            onChange.run();
        }
    }

    /** Renaming a parent directory also makes the watched path appear or disappear. */
    @Override
    public void nameChanged(long parentInode, String name) {
        if (watched.isEmpty()
                || tree.path(parentInode)
                        .map(parent -> parent.isEmpty() ? name : parent + "/" + name)
                        .filter(path -> isWithin(path, watched) || isWithin(watched, path))
                        .isPresent()) {
            onChange.run();
        }
    }

    @Override
    public void allChanged() {
        onChange.run();
    }

    private static boolean isWithin(String path, String directory) {
        return path.startsWith(directory)
                && (path.length() == directory.length() || path.charAt(directory.length()) == '/');
    }
}
