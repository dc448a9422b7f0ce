package org.quorate.clusterfs.service;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Modes;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;

/**
 * Entries of the root that no store has: links to this node's own directories, files whose content is made when it is
 * asked for, and trees of the past. They hide entries of the tree with the same names.
 */
final class VirtualEntries {
    private static final long FIRST_INODE = Long.MIN_VALUE;

    private final Map<String, Virtual> byName;
    private final Map<Long, Virtual> byInode = new TreeMap<>();
    private final HistoryDirectory past;

    private record Virtual(long inode, String name, Kind kind, Supplier<String> content) {
        TreeEntry entry(boolean quorate) {
            int size = bytes().length;
            return new TreeEntry(inode, 0, name, kind, size, 0, 0, mode(quorate));
        }

        private int mode(boolean quorate) {
            if (kind == Kind.LINK) {
                return Modes.ofLink(quorate);
            }
            return name.equals(DebugFile.NAME) ? Modes.DEBUG_FILE : Modes.VIRTUAL_FILE;
        }

        byte[] bytes() {
            return content.get().getBytes(StandardCharsets.UTF_8);
        }
    }

    /**
     * All of them.
     *
     * @param node name of this node, null while it is not known: then there are no links
     * @param files content by name
     */
    VirtualEntries(@Nullable String node, Map<String, Supplier<String>> files, HistoryDirectory past) {
        this.past = past;
        byName = new TreeMap<>();
        if (node != null) {
            link(1, "local", "nodes/" + node);
            link(2, "qemu-server", "nodes/" + node + "/qemu-server");
            link(3, "lxc", "nodes/" + node + "/lxc");
            link(4, "openvz", "nodes/" + node + "/openvz");
        }
        long inode = 5;
        for (var file : new TreeMap<>(files).entrySet()) {
            add(new Virtual(FIRST_INODE + inode++, file.getKey(), Kind.FILE, file.getValue()));
        }
    }

    private void link(int inode, String name, String target) {
        add(new Virtual(FIRST_INODE + inode, name, Kind.LINK, () -> target));
    }

    private void add(Virtual virtual) {
        byName.put(virtual.name(), virtual);
        byInode.put(virtual.inode(), virtual);
    }

    static boolean isVirtual(long inode) {
        return inode < 0;
    }

    /** Whether a path is, or leads through, one of them. */
    boolean covers(String path) {
        int slash = path.indexOf('/');
        var first = slash < 0 ? path : path.substring(0, slash);
        return byName.containsKey(first) || first.equals(HistoryDirectory.NAME) && past.isThere();
    }

    @Nullable
    TreeEntry entry(String path, boolean quorate) {
        var virtual = byName.get(path);
        if (virtual != null) {
            return virtual.entry(quorate);
        }
        return path.startsWith(HistoryDirectory.NAME) && covers(path)
                ? past.entry(path).orElse(null)
                : null;
    }

    @Nullable
    TreeEntry entry(long inode, boolean quorate) {
        if (HistoryDirectory.isPast(inode)) {
            return past.entry(inode).orElse(null);
        }
        var virtual = byInode.get(inode);
        return virtual == null ? null : virtual.entry(quorate);
    }

    @Nullable
    String path(long inode) {
        if (HistoryDirectory.isPast(inode)) {
            return past.path(inode).orElse(null);
        }
        var virtual = byInode.get(inode);
        return virtual == null ? null : virtual.name();
    }

    /** Generates a file of the root once, whereas its {@link #entry} and its content would do so twice. Returns null for any other path. */
    byte @Nullable [] generate(String path) {
        var virtual = byName.get(path);
        return virtual == null ? null : virtual.bytes();
    }

    byte @Nullable [] content(long inode) {
        if (HistoryDirectory.isPast(inode)) {
            return past.content(inode).orElse(null);
        }
        var virtual = byInode.get(inode);
        return virtual == null ? null : virtual.bytes();
    }

    Optional<TreeEntry> child(long parent, String name) {
        return HistoryDirectory.isPast(parent) ? past.child(parent, name) : Optional.empty();
    }

    /** The children of a directory that is one of them. */
    List<TreeEntry> list(long inode) {
        return past.list(inode);
    }

    /** Those that the root lists. */
    List<TreeEntry> all(boolean quorate) {
        return byName.values().stream().map(virtual -> virtual.entry(quorate)).toList();
    }
}
