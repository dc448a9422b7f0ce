package org.quorate.clusterfs.fuse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.TreeEntry;

/** What is open. Thread safe. */
final class Handles {
    private final AtomicLong last = new AtomicLong();
    private final ConcurrentHashMap<Long, OpenFile> files = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Long, OpenDirectory> directories = new ConcurrentHashMap<>();
    private final Truncations truncations = new Truncations();

    Truncations truncations() {
        return truncations;
    }

    /** Continues above all handles of a process that has crashed, so that the kernel's old handles match no new file. */
    void skipToClock() {
        last.accumulateAndGet(System.nanoTime(), Math::max);
    }

    long add(OpenFile file) {
        long handle = last.incrementAndGet();
        put(handle, file);
        return handle;
    }

    private void put(long handle, OpenFile file) {
        truncations.opened(file);
        files.put(handle, file);
    }

    long add(OpenDirectory directory) {
        long handle = last.incrementAndGet();
        directories.put(handle, directory);
        return handle;
    }

    @Nullable
    OpenFile file(long handle) {
        return files.get(handle);
    }

    @Nullable
    OpenDirectory directory(long handle) {
        return directories.get(handle);
    }

    void releaseFile(long handle) {
        var file = files.remove(handle);
        if (file != null) {
            truncations.released(file);
        }
    }

    void releaseDirectory(long handle) {
        directories.remove(handle);
    }

    /** An open handle of the file, if there is one. */
    Optional<OpenFile> ofInode(long inode) {
        return files.values().stream()
                .filter(file -> file.entry().inode() == inode)
                .findAny();
    }

    /** For {@link MountState}: the last handle, files by handle, and entries of directories by handle. */
    List<?> save() {
        var savedFiles = new HashMap<Long, List<?>>();
        files.forEach((handle, file) -> savedFiles.put(handle, file.save()));
        var listings = new HashMap<Long, List<?>>();
        directories.forEach((handle, directory) -> listings.put(handle, directory.entries()));
        return List.of(last.get(), savedFiles, listings);
    }

    void restore(List<?> saved) {
        last.set((Long) saved.get(0));
        ((Map<?, ?>) saved.get(1)).forEach((handle, file) -> put((Long) handle, OpenFile.restore((List<?>) file)));
        ((Map<?, ?>) saved.get(2)).forEach((handle, entries) -> {
            var directory = new OpenDirectory();
            directory.begin(
                    ((List<?>) entries).stream().map(TreeEntry.class::cast).toList());
            directories.put((Long) handle, directory);
        });
    }
}
