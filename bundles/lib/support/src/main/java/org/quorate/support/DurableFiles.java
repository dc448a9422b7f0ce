package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.CharBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Changes local files atomically and durably. After a power failure, a file has its old or its new content, and a change whose call has
 * returned is never lost. Changes therefore reach the disk in the order of the calls.
 *
 * <p>Every method waits for the disk, so the ring thread must not call them. They are thread safe; of concurrent writes to one file, the
 * last one wins. They also work on a thread whose interrupt flag is set, and leave the flag set.
 */
public final class DurableFiles {
    /** The permissions of a file with secrets. */
    public static final String PRIVATE = "rw-------";

    private DurableFiles() {}

    /** Produces the content of a file. It must not close the stream. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    /** Writes UTF-8 text; see {@link #write(Path, Content)}. */
    public static void writeString(Path file, String text) throws IOException {
        var bytes = UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        write(file, out -> out.write(bytes.array(), 0, bytes.limit()));
    }

    /** Writes UTF-8 lines, each with a line feed; see {@link #write(Path, Content)}. */
    public static void writeLines(Path file, Iterable<String> lines) throws IOException {
        var text = new StringBuilder();
        lines.forEach(line -> text.append(line).append('\n'));
        writeString(file, text.toString());
    }

    /** Writes bytes; see {@link #write(Path, Content)}. */
    public static void write(Path file, byte[] content) throws IOException {
        write(file, out -> out.write(content));
    }

    /** Writes bytes; see {@link #write(Path, String, Content)}. */
    public static void write(Path file, String permissions, byte[] content) throws IOException {
        write(file, permissions, out -> out.write(content));
    }

    /**
     * Creates or replaces a file, and creates its missing directories. An existing file keeps its permissions, and those of a new one follow
     * the umask. A symbolic link is replaced, not followed.
     */
    public static void write(Path file, Content content) throws IOException {
        replace(file, Files.exists(file) ? Files.getPosixFilePermissions(file) : null, content);
    }

    /**
     * Creates or replaces a file, and creates its missing directories. A symbolic link is replaced, not followed.
     *
     * @param permissions such as {@link #PRIVATE}; they are set before any content is written, regardless of the umask
     */
    public static void write(Path file, String permissions, Content content) throws IOException {
        replace(file, PosixFilePermissions.fromString(permissions), content);
    }

    private static void replace(Path file, @Nullable Set<PosixFilePermission> permissions, Content content)
            throws IOException {
        var name = ".quorate-" + Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".tmp";
        var draft = createDirectories(directoryOf(file)).resolve(name);
        var attributes = permissions == null
                ? new FileAttribute<?>[0]
                : new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)};
        try {
            withoutPendingInterrupt(() -> {
                try (var channel = FileChannel.open(draft, Set.of(CREATE_NEW, WRITE), attributes)) {
                    if (permissions != null && !permissions.equals(Files.getPosixFilePermissions(draft))) {
                        Files.setPosixFilePermissions(draft, permissions); // the umask has removed some
                    }
                    var out = new BufferedOutputStream(Channels.newOutputStream(channel));
                    content.writeTo(out);
                    out.flush();
                    channel.force(true);
                }
            });
            move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Calls fsync on a file, link or directory tree that the caller has prepared, and then {@linkplain #move moves} it into place. */
    public static void publish(Path draft, Path target) throws IOException {
        syncTree(draft);
        move(draft, target);
    }

    /** Renames a file or directory whose content is durable already. Replaces the target, which must be on the same file system. */
    public static void move(Path source, Path target) throws IOException {
        Files.move(source, target, ATOMIC_MOVE);
        sync(directoryOf(target));
        if (!directoryOf(source).equals(directoryOf(target))) {
            sync(directoryOf(source));
        }
    }

    /** Deletes a file or an empty directory, and returns whether it existed. */
    public static boolean delete(Path path) throws IOException {
        boolean existed = Files.deleteIfExists(path);
        if (existed) {
            sync(directoryOf(path));
        }
        return existed;
    }

    /** Creates a directory and its missing parents, all with the attributes. Returns the argument. */
    public static Path createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
        if (!Files.isDirectory(directory)) {
            var parent = createDirectories(directoryOf(directory), attributes);
            try {
                Files.createDirectory(directory, attributes);
            } catch (FileAlreadyExistsException e) {
                if (!Files.isDirectory(directory)) {
                    throw e;
                }
            }
            sync(parent);
        }
        return directory;
    }

    /** Calls fsync on a file or directory. The name of a new file is durable only after an fsync of its directory. */
    public static void sync(Path path) throws IOException {
        withoutPendingInterrupt(() -> {
            try (var channel = FileChannel.open(path)) {
                channel.force(true);
            }
        });
    }

    private static void syncTree(Path path) throws IOException {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            try (var children = Files.newDirectoryStream(path)) {
                for (var child : children) {
                    syncTree(child);
                }
            }
            sync(path);
        } else if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
            sync(path);
        }
    }

    private static Path directoryOf(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }

    /** A channel closes itself on an interrupted thread, but a task that is being stopped must still record its state. */
    private static void withoutPendingInterrupt(Action action) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            action.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
