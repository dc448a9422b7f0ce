package org.quorate.clusterfs.nio;

import java.nio.file.FileStore;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.ClusterTree;

/** The limits of the tree, and how much of them is left. */
final class TreeFileStore extends FileStore {
    private static final Set<Class<? extends FileAttributeView>> VIEWS =
            Set.of(BasicFileAttributeView.class, FileOwnerAttributeView.class, PosixFileAttributeView.class);
    private static final int BLOCK_BYTES = 4096;

    private final ClusterTree tree;

    TreeFileStore(ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public String name() {
        return "quorate";
    }

    @Override
    public String type() {
        return "quorate";
    }

    @Override
    public boolean isReadOnly() {
        return !tree.status().quorate();
    }

    @Override
    public long getTotalSpace() {
        return tree.status().maxBytes();
    }

    @Override
    public long getUsableSpace() {
        var status = tree.status();
        return Math.max(0, status.maxBytes() - status.bytes());
    }

    @Override
    public long getUnallocatedSpace() {
        return getUsableSpace();
    }

    @Override
    public long getBlockSize() {
        return BLOCK_BYTES;
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return VIEWS.contains(type);
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return AttributeNames.VIEWS.contains(name);
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
        return null; // there is none
    }

    @Override
    public Object getAttribute(String attribute) {
        return switch (attribute) {
            case "totalSpace" -> getTotalSpace();
            case "usableSpace" -> getUsableSpace();
            case "unallocatedSpace" -> getUnallocatedSpace();
            default -> throw new UnsupportedOperationException("'" + attribute + "' not recognized");
        };
    }
}
