package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A mount namespace for one container. The kernel unmounts its volumes and detaches their loop devices when its last process exits, so
 * nothing stays mounted after a halt, a failed start or the death of the node.
 */
final class MountNamespace implements AutoCloseable {
    /**
     * Where the namespace has a temporary file system. An unprivileged container cannot enter the node's private directories, so this
     * covers a directory of the LXC package. The host sees no change.
     */
    static final Path STAGE = Path.of("/var/cache/lxc");

    /** Where the container's root is mounted. */
    static final Path ROOT = STAGE.resolve("rootfs");

    /** Covers ext4's wait for another node that has not unmounted the volume. */
    private static final Duration MOUNT_TIMEOUT = Duration.ofMinutes(3);

    /** Keeps the namespace until its input is closed. */
    private final Process holder;

    private final HostTools programs;

    private MountNamespace(HostTools host, Process holder) {
        this.holder = holder;
        var prefix = new ArrayList<>(host.prefix());
        prefix.addAll(List.of("nsenter", "--mount", "--target", Long.toString(holder.pid()), "--"));
        programs = new HostTools(prefix);
    }

    static MountNamespace create(HostTools host) throws IOException, InterruptedException {
        var holder = host.prepare(List.of("unshare", "--mount", "--propagation", "slave", "--", "cat"))
                .input(Redirect.PIPE)
                .start();
        var namespace = new MountNamespace(host, holder);
        try {
            namespace.awaitHolder();
            namespace.mount(List.of("-t", "tmpfs", "-o", "mode=755,size=16m"), Path.of("tmpfs"), STAGE);
            Files.createDirectory(namespace.resolve(ROOT));
            return namespace;
        } catch (IOException | InterruptedException | RuntimeException e) {
            namespace.close();
            throw e;
        }
    }

    /** Waits for an echo, which proves that the holder has left the host's namespace. */
    private void awaitHolder() throws IOException {
        try {
            holder.getOutputStream().write('\n');
            holder.getOutputStream().flush();
        } catch (IOException _) {
            // The holder has exited, and its output says why.
        }
        var line = holder.inputReader(UTF_8).readLine();
        if (!"".equals(line)) {
            throw new IOException("cannot create a mount namespace: " + (line == null ? "unshare exited" : line));
        }
    }

    /** Returns the means to run programs in the namespace. */
    HostTools programs() {
        return programs;
    }

    /** Returns the path under which this process reaches a path of the namespace. */
    Path resolve(Path path) {
        return Path.of("/proc/" + holder.pid() + "/root" + path);
    }

    void mount(List<String> options, Path source, Path target) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("mount", "--no-mtab", "--internal-only"));
        command.addAll(options);
        command.addAll(List.of("--source", source.toString(), "--target", target.toString()));
        programs.run(MOUNT_TIMEOUT, Path.of("/dev/null"), command);
    }

    /** Bind mounts a directory. The options are added to the restrictions of the source, which a single call of mount would drop. */
    void bind(Path source, Path target, List<String> options) throws IOException, InterruptedException {
        mount(List.of("-o", "bind"), source, target);
        if (!options.isEmpty()) {
            programs.run(
                    MOUNT_TIMEOUT,
                    "mount",
                    "--no-mtab",
                    "--internal-only",
                    "-o",
                    "remount,bind," + String.join(",", options),
                    "--target",
                    target.toString());
        }
    }

    /** Returns the programs that run in the namespace, including daemons that are no longer children of this process. */
    List<ProcessHandle> processes() {
        var own = identity(holder.pid()).filter(_ -> holder.isAlive());
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != holder.pid())
                .filter(process -> own.isPresent() && own.equals(identity(process.pid())))
                .toList();
    }

    private static Optional<Path> identity(long pid) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc/" + pid + "/ns/mnt")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Makes a directory reachable for every user of the namespace, by covering the highest private directory above it. The other
     * contents of that directory are hidden from then on.
     */
    void expose(Path directory) throws IOException, InterruptedException {
        var open = PosixFilePermissions.fromString("rwxr-xr-x");
        Files.setPosixFilePermissions(directory, open);
        var current = Path.of("/");
        var saved = STAGE.resolve("exposed");
        boolean covered = false;
        for (var name : directory) {
            current = current.resolve(name);
            if (covered) {
                Files.setPosixFilePermissions(Files.createDirectory(resolve(current)), open);
            } else if (!Files.getPosixFilePermissions(current).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                Files.createDirectory(resolve(saved));
                bind(directory, saved, List.of());
                mount(List.of("-t", "tmpfs", "-o", "mode=755,size=1m"), Path.of("tmpfs"), current);
                covered = true;
            }
        }
        if (covered) {
            bind(saved, directory, List.of());
        }
    }

    /** Leaves the namespace. If no container uses it, waits until its volumes are unmounted. */
    @Override
    public void close() {
        holder.destroyForcibly();
        try {
            holder.waitFor(MOUNT_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
