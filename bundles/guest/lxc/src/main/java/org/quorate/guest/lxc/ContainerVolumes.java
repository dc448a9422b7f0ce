package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.storage.Volume;
import org.quorate.support.RbdImage;

/** Formats, grows and mounts the volumes of a container. */
final class ContainerVolumes {
    private static final Duration FORMAT_TIMEOUT = Duration.ofMinutes(30);

    private final ContainerSettings settings;

    ContainerVolumes(ContainerSettings settings) {
        this.settings = settings;
    }

    /** Prepares a new volume, whose top directory then belongs to the container's root user. */
    void initialize(String key, HostTools programs, Consumer<String> log) throws IOException, InterruptedException {
        var volume = volume(key);
        var path = volume.path().toAbsolutePath();
        var ids = settings.idMap();
        if (Files.isDirectory(path)) {
            new ContainerRoot(path, ids).own(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            return;
        }
        log.accept("creating an ext4 file system on " + volume.id());
        // Multiple mount protection refuses a second node that would corrupt a shared volume.
        programs.run(
                FORMAT_TIMEOUT,
                "mkfs.ext4",
                "-q",
                "-F",
                "-O",
                "mmp",
                "-E",
                "root_owner=" + ids.rootUser() + ":" + ids.rootGroup(),
                "--",
                path.toString());
    }

    /** Grows the file system of a volume that has grown. A directory has none of its own. */
    void grow(String key, boolean running, HostTools programs, Consumer<String> log)
            throws IOException, InterruptedException {
        var volume = volume(key);
        if (Files.isDirectory(volume.path())) {
            return;
        }
        log.accept("growing the file system on " + volume.id());
        var growth = new Ext4Growth(volume.path().toAbsolutePath(), programs);
        if (!running) {
            growth.whileUnmounted();
        } else if (settings.mounts().stream().anyMatch(mount -> mount.key().equals(key) && mount.readOnly())) {
            throw new IOException("it is mounted read-only; stop the container, and resize the volume again");
        } else {
            growth.whileMounted();
        }
    }

    /** Mounts all volumes for a start, and returns the root. */
    ContainerRoot mount(MountNamespace namespace) throws IOException, InterruptedException {
        return mount(namespace, settings.mounts(), true);
    }

    /** Mounts the root and the mount points on storage, all writable. A template must not write to other paths of the host. */
    ContainerRoot mountForInstallation(MountNamespace namespace) throws IOException, InterruptedException {
        return mount(
                namespace,
                settings.mounts().stream()
                        .filter(mount -> mount.isRoot() || !mount.isHostPath())
                        .toList(),
                false);
    }

    private ContainerRoot mount(MountNamespace namespace, List<MountPoint> mounts, boolean restrict)
            throws IOException, InterruptedException {
        if (mounts.stream().noneMatch(MountPoint::isRoot)) {
            throw new IOException("rootfs is not set; set it to a volume");
        }
        var root = new ContainerRoot(namespace.resolve(MountNamespace.ROOT), settings.idMap());
        for (var mount : mounts) {
            var volume = volume(mount.key());
            try {
                root.createDirectories(mount.path());
                attach(namespace, mount, volume.path().toAbsolutePath(), restrict);
            } catch (IOException e) {
                throw new IOException(
                        "cannot mount " + mount.key() + " (" + volume.id() + "): " + Failures.describe(e), e);
            }
        }
        return root;
    }

    private static void attach(MountNamespace namespace, MountPoint mount, Path source, boolean restrict)
            throws IOException, InterruptedException {
        var target = Path.of(MountNamespace.ROOT.toString(), mount.path().toString());
        var options = new ArrayList<>(mount.options());
        if (restrict && mount.readOnly()) {
            options.add("ro");
        }
        if (Files.isDirectory(source)) {
            if (mount.isHostPath() && !source.toRealPath().equals(source.normalize())) {
                throw new IOException("the path contains a symbolic link; use " + source.toRealPath());
            }
            namespace.bind(source, target, options);
            return;
        }
        if (Files.isRegularFile(source)) {
            options.add("loop");
        }
        options.addFirst("defaults");
        namespace.mount(List.of("-t", "ext4", "-o", String.join(",", options)), source, target);
    }

    private Volume volume(String key) throws IOException {
        var volume = settings.guest().volumes().get(key);
        if (volume == null) {
            throw new IOException(key + " has no active volume; check its storage");
        }
        if (RbdImage.of(volume.path()).isPresent()) {
            throw new IOException(
                    key + " (" + volume.id() + ") is a Ceph image, which only VMs can use; choose another storage");
        }
        if (!volume.format().equals("raw") && !Files.isDirectory(volume.path())) {
            throw new IOException(key + " (" + volume.id() + ") has the format " + volume.format()
                    + "; use a raw volume or a subvol");
        }
        return volume;
    }
}
