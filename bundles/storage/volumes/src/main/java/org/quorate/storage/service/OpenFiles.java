package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.support.LocalFiles;
import org.quorate.support.MountTable;

/**
 * Finds what has a volume open on this machine, whatever the configurations say and whoever started it. Only a file with the volume's name
 * is examined, because any other can be on a dead mount.
 *
 * @param path the real path of the volume
 * @param writersOnly whether to ignore users that only read
 */
record OpenFiles(Path path, boolean writersOnly) {
    /** Covers udev's probes, the release of a loop device, and a replication run that is being cancelled. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private static final long POLL_MILLIS = 200;

    static void requireClosed(Volume volume, boolean writersOnly) throws StorageException, InterruptedException {
        OpenFiles files;
        try {
            files = new OpenFiles(volume.path().toRealPath(), writersOnly);
        } catch (IOException _) {
            return; // The volume is inactive.
        }
        long start = System.nanoTime();
        for (var user = files.user(); user.isPresent(); user = files.user()) {
            if (user.get().matches(".*\\((qemu-system|kvm).*") || System.nanoTime() - start > CLOSE_TIMEOUT.toNanos()) {
                throw new StorageException("volume " + volume.id() + " is in use by " + user.get()
                        + "; stop the guest or the program first");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Optional<String> user() {
        boolean directory = Files.isDirectory(path);
        var processes = list(Path.of("/proc"))
                .filter(process -> name(process).matches("[0-9]+"))
                .filter(process -> directory ? hasMounted(process) : hasOpen(process))
                .map(process -> "process " + name(process) + " (" + read(process.resolve("comm")) + ")");
        var loops = list(Path.of("/sys/block"))
                .filter(device -> read(device.resolve("loop/backing_file")).endsWith("/" + name(path)))
                .filter(device -> isThis(Path.of(read(device.resolve("loop/backing_file")))))
                .filter(device -> !writersOnly || !read(device.resolve("ro")).equals("1"))
                .map(device -> "the loop device /dev/" + name(device));
        return Stream.concat(processes, loops).findFirst();
    }

    /** The mode of the link in {@code /proc} shows how the file was opened. */
    private boolean hasOpen(Path process) {
        return list(process.resolve("fd")).anyMatch(descriptor -> {
            try {
                return Files.readSymbolicLink(descriptor).endsWith(name(path))
                        && isThis(descriptor)
                        && (!writersOnly
                                || Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                                        .contains(PosixFilePermission.OWNER_WRITE));
            } catch (IOException _) {
                return false;
            }
        });
    }

    /** The fourth and fifth field of a mount are its root within the file system, and where the process sees it. */
    private boolean hasMounted(Path process) {
        return read(process.resolve("mountinfo"))
                .lines()
                .map(line -> line.split(" ", 6))
                .anyMatch(fields -> fields.length == 6
                        && fields[3].endsWith("/" + name(path))
                        && isThis(Path.of(process + "/root" + MountTable.unescape(fields[4]))));
    }

    private boolean isThis(Path other) {
        return LocalFiles.isSame(other, path);
    }

    private static String name(Path path) {
        return Objects.toString(path.getFileName(), "");
    }

    /** Returns nothing for a process that has exited or belongs to another user. */
    private static Stream<Path> list(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.toList().stream();
        } catch (IOException | UncheckedIOException _) {
            return Stream.empty();
        }
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8).strip();
        } catch (IOException _) {
            return "";
        }
    }
}
