package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.support.DurableFiles;

/**
 * Keeps volumes as files, for the types {@code dir}, {@code nfs} and {@code cifs}. Also reads the other file types of Proxmox VE, such as
 * {@code cephfs}, if they are mounted.
 */
public final class FileDriver implements StorageDriver {
    /** The types that this driver supports fully. */
    public static final Set<String> TYPES = Set.of("dir", "nfs", "cifs");

    private final LocalPaths paths;
    private final StorageTools programs;
    private final Mounts mounts;
    private final NetworkMounts network;
    private final PrivateFiles privateFiles = new PrivateFiles();

    /** Creates the driver. {@code paths} applies to unshared storage. */
    public FileDriver(LocalPaths paths, StorageTools programs, Mounts mounts, NetworkMounts.Passwords passwords) {
        this.paths = paths;
        this.programs = programs;
        this.mounts = mounts;
        this.network = new NetworkMounts(programs, mounts, passwords);
    }

    /** Returns the directory of a storage on this node. */
    public Path directory(StorageSettings storage) throws StorageException {
        return StorageDirectory.of(storage, paths).base();
    }

    /** Returns the directory of a content type on a connected storage, and creates it if necessary. */
    public Path directory(StorageSettings storage, String content) throws StorageException {
        var directory = writable(storage)
                .directory(content)
                .orElseThrow(() -> new StorageException("'" + content + "' is not a content type"));
        try {
            return DurableFiles.createDirectories(directory);
        } catch (IOException e) {
            throw Failures.cannot("create " + directory, e);
        }
    }

    @Override
    public void connect(StorageSettings storage) throws StorageException, InterruptedException {
        var directory = StorageDirectory.of(storage, paths);
        if (NetworkMounts.supports(storage)) {
            network.mount(storage, directory.base());
        }
        try {
            requireAccessible(directory);
        } catch (IOException e) {
            throw Failures.cannot("access " + directory.base(), e);
        }
    }

    /** Accepts a missing directory that the first allocation will create. */
    private void requireAccessible(StorageDirectory directory) throws IOException, StorageException {
        var point = directory.mountPoint();
        if (point.isPresent() && !mounts.isMounted(point.get())) {
            throw new StorageException(
                    mounts.lists(point.get())
                            ? "the mount on " + point.get() + " cannot be accessed; check the server, or unmount it"
                            : "nothing is mounted on " + point.get() + "; mount it");
        }
        var base = directory.base();
        if (!Files.isDirectory(base)
                && !(Files.notExists(base) && StorageDirectory.mayCreateBase(directory.storage()))) {
            throw StorageDirectory.inaccessible(base);
        }
    }

    @Override
    public Optional<StorageUsage> usage(StorageSettings storage) throws StorageException {
        var directory = StorageDirectory.of(storage, paths);
        var base = directory.base();
        try {
            if (NetworkMounts.supports(storage) && !mounts.lists(base) && !mounts.isMounted(base)) {
                return Optional.empty();
            }
            requireAccessible(directory);
            var measured = base;
            // The tar archive does not create the standard directory, which is usable all the same.
            while (base.equals(paths.standard()) && Files.notExists(measured)) {
                measured = Objects.requireNonNull(measured.getParent());
            }
            if (!Files.isDirectory(measured)) {
                return Optional.empty();
            }
            if (TYPES.contains(storage.type())) {
                privateFiles.closeOnce(directory);
            }
            var store = Files.getFileStore(measured);
            long total = store.getTotalSpace();
            return Optional.of(new StorageUsage(total, total - store.getUnallocatedSpace(), store.getUsableSpace()));
        } catch (IOException e) {
            throw Failures.cannot("measure " + base, e);
        }
    }

    /** Returns the files that names may lead to, by name, without accessing the storage. */
    public Map<String, Path> paths(StorageSettings storage, Collection<String> names) throws StorageException {
        var directory = StorageDirectory.of(storage, paths);
        var files = new HashMap<String, Path>();
        for (var name : names) {
            try {
                files.put(name, directory.locate(name));
            } catch (StorageException _) {
                // it names no file
            }
        }
        return files;
    }

    /** Returns whether a storage has the file of a volume. */
    public boolean has(StorageSettings storage, String name) throws StorageException {
        return StorageDirectory.of(storage, paths).isValid(name)
                && read(storage, name).isPresent();
    }

    /** Throws if a storage that lacks a volume looks like the mount point of a file system that is not mounted. */
    public void requireMounted(StorageSettings storage) throws StorageException {
        var directory = StorageDirectory.of(storage, paths);
        var base = directory.base();
        try {
            mounts.requireConfiguredMounts(base);
            if (!base.equals(paths.standard()) && !mounts.isMounted(base) && !new VolumeFiles(directory).hasFiles()) {
                throw new StorageException("the directory " + base + " has no volumes; mount its file system");
            }
        } catch (IOException e) {
            throw Failures.cannot("read " + base, e);
        }
    }

    @Override
    public List<ListedVolume> list(StorageSettings storage) throws StorageException {
        var directory = StorageDirectory.of(storage, paths);
        try {
            return new VolumeFiles(directory).list(storage.content());
        } catch (IOException e) {
            throw Failures.cannot("read " + directory.base(), e);
        }
    }

    @Override
    public Optional<Volume> find(StorageSettings storage, String name) throws StorageException {
        try {
            return new VolumeFiles(StorageDirectory.of(storage, paths)).findEvenIfUnreadable(name);
        } catch (IOException e) {
            throw Failures.cannot("read volume " + name, e);
        }
    }

    /** Refuses a file that cannot be read, and closes a guest's directory that an earlier release has created. */
    @Override
    public void activate(StorageSettings storage, String name) throws StorageException {
        if (read(storage, name)
                .filter(volume -> volume.format().equals("subvol"))
                .isPresent()) {
            PrivateFiles.close(Objects.requireNonNull(
                    StorageDirectory.of(storage, paths).path(name).getParent()));
        }
    }

    private Optional<Volume> read(StorageSettings storage, String name) throws StorageException {
        try {
            return new VolumeFiles(StorageDirectory.of(storage, paths)).find(name);
        } catch (IOException e) {
            throw Failures.cannot("read volume " + name, e);
        }
    }

    @Override
    public Volume allocate(StorageSettings storage, Allocation request, StorageLock lock)
            throws StorageException, InterruptedException {
        var directory = writable(storage);
        var image = NewImage.of(storage, request);
        var parent = directory.directory(StorageDirectory.IMAGES).orElseThrow().resolve(Long.toString(request.guest()));
        try (var held = lock.acquire()) {
            var name = request.guest() + "/" + image.fileName(VolumeFiles.children(parent));
            held.check();
            try {
                Files.createDirectories(parent);
                PrivateFiles.close(parent);
                image.create(directory.path(name), programs);
            } finally {
                removeIfEmpty(parent);
            }
            return read(storage, name)
                    .orElseThrow(() ->
                            new StorageException("volume " + name + " was deleted during its creation; try again"));
        } catch (IOException e) {
            throw Failures.cannot("create a volume in " + parent, e);
        }
    }

    @Override
    public void free(StorageSettings storage, String name, StorageLock lock)
            throws StorageException, InterruptedException {
        var directory = writable(storage);
        var path = directory.path(name);
        try {
            requireNoClones(directory, name);
            if (name.startsWith("backup/") && new ArchiveFile(path).isProtected()) {
                throw new StorageException(
                        "the backup is protected; clear that with 'quorate volume set --protected 0' first");
            }
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                lock.acquire().close(); // fails without quorum, before any data is destroyed
                empty(path);
            }
            try (var held = lock.acquire()) {
                held.check();
                Files.deleteIfExists(path);
                if (name.startsWith("backup/")) {
                    new ArchiveFile(path).deleteAttributes();
                }
                if (StorageDirectory.content(name).equals(StorageDirectory.IMAGES)) {
                    removeIfEmpty(Objects.requireNonNull(path.getParent()));
                }
            }
        } catch (IOException e) {
            throw Failures.cannot("delete " + path, e);
        }
    }

    @Override
    public long resize(StorageSettings storage, String name, long bytes, boolean inUse, StorageLock lock)
            throws StorageException, InterruptedException {
        var files = new VolumeFiles(writable(storage));
        try (var held = lock.acquire()) {
            var volume = files.find(name).orElseThrow(() -> Failures.missing(name));
            held.check();
            new DiskImages(programs).resize(volume, bytes, inUse);
            return bytes;
        } catch (IOException e) {
            throw Failures.cannot("grow " + name, e);
        }
    }

    @Override
    public boolean rename(StorageSettings storage, String name, String newName, StorageLock lock)
            throws StorageException, InterruptedException {
        var directory = writable(storage);
        try (var held = lock.acquire()) {
            if (Files.exists(directory.path(newName), LinkOption.NOFOLLOW_LINKS)) {
                throw new StorageException("volume " + newName + " already exists; delete it first");
            }
            held.check();
            DurableFiles.move(directory.path(name), directory.path(newName));
            return true;
        } catch (IOException e) {
            throw Failures.cannot("rename " + name, e);
        }
    }

    private StorageDirectory writable(StorageSettings storage) throws StorageException {
        if (!TYPES.contains(storage.type())) {
            throw new StorageException("Quorate can only read storage of type " + storage.type()
                    + "; install a plugin for it, or define its directory as storage of type dir");
        }
        return StorageDirectory.of(storage, paths);
    }

    private static void requireNoClones(StorageDirectory directory, String name) throws IOException, StorageException {
        var file = name.replaceFirst("^[0-9]+/base-[^/]+/", "");
        if (!file.matches("[0-9]+/base-.*")) {
            return;
        }
        for (var disk : new VolumeFiles(directory).allDisks()) {
            if (disk.id().startsWith(directory.storage().id() + ":" + file + "/")) {
                throw new StorageException(
                        "volume " + name + " is the base of " + disk.id() + "; delete that clone first");
            }
        }
    }

    /** Deletes the content of a directory without following links. */
    private void empty(Path subvol) throws IOException, StorageException {
        if (mounts.isMountedWithin(subvol)) {
            throw new StorageException("a file system is mounted within " + subvol + "; unmount it first");
        }
        Files.walkFileTree(subvol, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException e) throws IOException {
                if (e != null) {
                    throw e;
                }
                if (!visited.equals(subvol)) {
                    Files.delete(visited);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static void removeIfEmpty(Path directory) {
        try {
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(directory);
            }
        } catch (IOException _) { // it has other volumes, or is a mount point
        }
    }
}
