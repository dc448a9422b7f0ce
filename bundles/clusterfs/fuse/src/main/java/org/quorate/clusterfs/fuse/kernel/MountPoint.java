package org.quorate.clusterfs.fuse.kernel;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.clusterfs.fuse.protocol.Errno;
import org.quorate.support.MountTable;

/** The directory at which the cluster file system is mounted. Used by one thread at a time. */
public final class MountPoint {
    /** Type in {@code mount} and {@code df -T}. */
    public static final String TYPE = MountTable.QUORATE;

    /** The largest read that the kernel sends. */
    public static final int MAX_READ_BYTES = 1 << 20;

    private static final Logger LOG = System.getLogger(MountPoint.class.getName());
    private static final String SOURCE = "quorate";
    /** More than a few layers are not ours, but somebody's mistake. */
    private static final int MAX_STALE = 16;

    private static final int MAX_LINKS = 40;
    private static final int MAX_REPORTED_NAMES = 10;

    private final Path path;
    private List<String> hidden = List.of();

    private MountPoint(Path path) {
        this.path = path;
    }

    /**
     * Prepares the directory for mounting: detaches dead FUSE mounts of any program, and creates a missing directory.
     *
     * @throws MountException if a running program serves the directory, or it contains files and has never been a node's mount point
     */
    public static MountPoint prepare(Path folder) throws MountException {
        try {
            var point = locate(folder);
            if (point.detachStale()) {
                LOG.log(Level.INFO, "mount {0}: detached a stale mount left by a process that exited", point.path);
            }
            point.createDirectory();
            point.checkContent();
            return point;
        } catch (IOException failure) {
            throw new MountException("mount directory " + folder + " cannot be used: " + failure.getMessage());
        }
    }

    /** Resolves symbolic links and creates the parent directories. Sends no request to a mount at that path. */
    static MountPoint locate(Path folder) throws IOException, MountException {
        Path path = folder.toAbsolutePath().normalize();
        for (int links = 0; links < MAX_LINKS; links++) {
            Path parent = path.getParent();
            if (parent == null) {
                throw new MountException("the cluster file system cannot be mounted at /");
            }
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(parent);
            }
            path = parent.toRealPath().resolve(path.getFileName());
            if (!MountTable.OWN.typesAt(path).isEmpty() || !Files.isSymbolicLink(path)) {
                return new MountPoint(path);
            }
            path = path.resolveSibling(Files.readSymbolicLink(path)).normalize();
        }
        throw new MountException(
                "mount directory " + folder + " is a loop of symbolic links; choose another directory");
    }

    /** The one with that {@link #path()}, if the tree is still mounted there. Asks the mount nothing. */
    public static Optional<MountPoint> mountedAt(Path path) {
        return Optional.of(new MountPoint(path)).filter(MountPoint::isMounted);
    }

    /** Returns the node's mount at a directory, which may be named through symbolic links. Sends it no request. */
    public static Optional<MountPoint> find(Path folder) {
        try {
            return mountedAt(locate(folder).path);
        } catch (IOException | MountException _) {
            return Optional.empty();
        }
    }

    /** Mounts; the kernel sends its first request to the device at once. */
    public void mount(FuseDevice device) throws MountException {
        String options = "fd=%d,rootmode=40000,user_id=0,group_id=0,default_permissions,allow_other,max_read=%d"
                .formatted(device.descriptor(), MAX_READ_BYTES);
        int result =
                MountCalls.mount(SOURCE, path.toString(), TYPE, MountCalls.MS_NOSUID | MountCalls.MS_NODEV, options);
        if (result < 0) {
            throw new MountException(
                    switch (-result) {
                        case Errno.EPERM, Errno.EACCES ->
                            "mounting at " + path + " is not permitted; run as root (a container needs CAP_SYS_ADMIN)";
                        case Errno.ENODEV -> "this kernel has no FUSE support; load the fuse module";
                        default -> "mounting at " + path + " failed: errno " + -result;
                    });
        }
        if (!hidden.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "the mount at {0} hides files that were written while it was not mounted ({1}); they are not in the cluster"
                            + " file system; stop the node and move them away",
                    path,
                    describe(hidden));
        }
    }

    /** Detaches what is left of a mount whose connection ended; leaves alone what somebody else mounted there. */
    public void detachRemains() {
        try {
            if (detachStale()) {
                LOG.log(Level.INFO, "unmounted {0}", path);
            }
        } catch (IOException | MountException served) {
            LOG.log(Level.DEBUG, "mount {0}: left unchanged: {1}", path, served.getMessage());
        }
    }

    /** Aborts and detaches a node's mount without sending it a request. Its waiting callers get errors. */
    public void abort() {
        if (isMounted()) {
            MountCalls.umount(
                    path.toString(), MountCalls.MNT_FORCE | MountCalls.MNT_DETACH | MountCalls.UMOUNT_NOFOLLOW);
            LOG.log(Level.INFO, "unmounted {0}", path);
        }
    }

    /** Where it really is. */
    public Path path() {
        return path;
    }

    /** Returns whether the mount table lists a node's mount here. Assumes so if the table cannot be read. */
    public boolean isMounted() {
        try {
            return MountTable.OWN.typesAt(path).contains(TYPE);
        } catch (IOException _) {
            return true;
        }
    }

    /** Detaches dead FUSE mounts, and returns whether there were any. */
    boolean detachStale() throws IOException, MountException {
        for (int layer = 0; ; layer++) {
            var types = MountTable.OWN.typesAt(path);
            if (types.isEmpty() || !isFuse(types.getLast())) {
                return layer > 0;
            }
            if (served()) {
                String owner = types.getLast().equals(TYPE)
                        ? "a running node"
                        : "another running program, such as pmxcfs (type " + types.getLast() + ")";
                throw new MountException(
                        path + " is already mounted by " + owner + "; stop it or choose another directory");
            }
            if (layer == MAX_STALE
                    || MountCalls.umount(path.toString(), MountCalls.MNT_DETACH | MountCalls.UMOUNT_NOFOLLOW) < 0) {
                throw new MountException(path + " has a stale mount that cannot be detached; try umount -l " + path);
            }
        }
    }

    /** Opening a directory is never answered from a cache: it reaches the server, or shows that there is none. */
    private boolean served() {
        int descriptor = MountCalls.open(path.toString(), MountCalls.O_RDONLY | MountCalls.O_CLOEXEC);
        if (descriptor >= 0) {
            MountCalls.close(descriptor);
        }
        return descriptor != -Errno.ENOTCONN && descriptor != -Errno.ECONNABORTED;
    }

    void createDirectory() throws IOException, MountException {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new MountException("mount directory " + path + " is a file; remove it or choose another directory");
        }
        Files.createDirectories(path);
    }

    /** Files in a former mount point are strays. In any other directory they suggest a wrong path, which a mount must not hide. */
    private void checkContent() throws IOException, MountException {
        try (var content = Files.list(path)) {
            hidden = content.limit(MAX_REPORTED_NAMES + 1)
                    .map(file -> file.getFileName().toString().replaceAll("\\p{Cntrl}", "?"))
                    .sorted()
                    .toList();
        }
        if (!hidden.isEmpty() && MountMark.of(path) == MountMark.NONE) {
            throw new MountException("mount directory " + path + " is not empty (" + describe(hidden)
                    + "); move its files away or choose another directory");
        }
    }

    private static String describe(List<String> names) {
        return names.size() > MAX_REPORTED_NAMES
                ? String.join(", ", names.subList(0, MAX_REPORTED_NAMES)) + " and more"
                : String.join(", ", names);
    }

    /** Returns whether a process serves file systems of that type. The type of pmxcfs is plain {@code fuse}. */
    static boolean isFuse(String type) {
        return type.equals("fuse") || type.startsWith("fuse.");
    }
}
