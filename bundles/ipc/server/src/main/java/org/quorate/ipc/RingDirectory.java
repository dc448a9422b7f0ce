package org.quorate.ipc;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The directory with the rings of one connection. The client owns the files but not the directory, so it cannot replace them with links. */
final class RingDirectory implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RingDirectory.class.getName());
    private static final Pattern NAME = Pattern.compile("qb-([0-9]{1,9})-quorate-[0-9]+");

    private final Path directory;
    private final Credentials client;
    private final List<RingFiles> rings = new ArrayList<>();
    private boolean removed;

    RingDirectory(Path parent, Credentials client) throws IOException {
        this.directory = Files.createTempDirectory(
                parent, "qb-" + ProcessHandle.current().pid() + "-quorate-");
        this.client = client;
    }

    /** Removes what processes of this user have left behind when they were killed. */
    static void removeStale(Path parent) {
        try (var entries = Files.newDirectoryStream(parent, "qb-*-quorate-*")) {
            for (var entry : entries) {
                var name = NAME.matcher(entry.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
                        && isOwnDirectory(entry)) {
                    remove(entry);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "ipc: cannot clean {0}: {1}", parent, e.toString());
        }
    }

    private static boolean isOwnDirectory(Path entry) throws IOException {
        return Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                && Files.getAttribute(entry, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                        .equals(SystemAccounts.ownUser());
    }

    /** Returns the name that the client extends with {@code -header}. */
    String base(String ring) {
        return directory.resolve("qb-" + ring).toString();
    }

    RingFiles create(String ring, Arena arena) throws IOException {
        var data = createFile(ring + "-data");
        try (var file = new RandomAccessFile(data.toFile(), "rw")) {
            file.setLength(RingFiles.BYTES);
        }
        var files = new RingFiles(createFile(ring + "-header"), data, arena);
        rings.add(files);
        return files;
    }

    private Path createFile(String name) throws IOException {
        var file = Files.createFile(
                Path.of(base(name)),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        if (client.uid() != 0 && client.uid() != SystemAccounts.ownUser()) {
            Files.setAttribute(file, "unix:uid", client.uid());
        }
        return file;
    }

    /** Lets the client reach the files. */
    void publish() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Removes the names. A client that has opened the files keeps using them. */
    void unlink() {
        if (!removed) {
            removed = true;
            remove(directory);
        }
    }

    private static void remove(Path directory) {
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                Files.deleteIfExists(file);
            }
            Files.delete(directory);
        } catch (NoSuchFileException _) {
            // a client that runs as root has removed it
        } catch (IOException e) {
            LOG.log(Level.WARNING, "ipc: cannot remove {0} ({1}); remove it by hand", directory, e.toString());
        }
    }

    @Override
    public void close() throws IOException {
        unlink();
        for (var ring : rings) {
            ring.close();
        }
    }
}
