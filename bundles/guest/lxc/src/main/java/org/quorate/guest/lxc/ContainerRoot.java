package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.quorate.support.DurableFiles;

/** Reads and writes files in the root of a stopped container. Never follows a link, because the container controls its targets. */
final class ContainerRoot {
    private static final int MAXIMUM_BYTES = 8 << 20;

    private final Path root;
    private final IdMap ids;

    ContainerRoot(Path root, IdMap ids) {
        this.root = root;
        this.ids = ids;
    }

    /** Creates a directory and its parents if they are missing, and returns its path on the host. */
    Path createDirectories(Path path) throws IOException {
        var current = root;
        for (var name : path) {
            current = current.resolve(name.toString());
            if (!Files.exists(current, NOFOLLOW_LINKS)) {
                own(Files.createDirectory(current));
                Files.setPosixFilePermissions(current, PosixFilePermissions.fromString("rwxr-xr-x"));
            } else if (!Files.isDirectory(current, NOFOLLOW_LINKS)) {
                throw new IOException("/" + root.relativize(current)
                        + " in the container is a symbolic link or a file, but must be a directory");
            }
        }
        return current;
    }

    /** Returns the bytes of a file as ISO 8859-1; empty unless it is a regular file whose path has no link. */
    Optional<String> read(String file) throws IOException {
        var current = root;
        for (var name : Path.of(file)) {
            if (!Files.isDirectory(current, NOFOLLOW_LINKS)) {
                return Optional.empty();
            }
            current = current.resolve(name.toString());
        }
        if (!Files.isRegularFile(current, NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try (var stream = Files.newInputStream(current, NOFOLLOW_LINKS)) {
            var bytes = stream.readNBytes(MAXIMUM_BYTES + 1);
            if (bytes.length > MAXIMUM_BYTES) {
                throw new IOException(file + " in the container is larger than 8 MiB");
            }
            return Optional.of(new String(bytes, ISO_8859_1));
        }
    }

    /** Returns whether the container manages a file itself, which it declares with {@code .pve-ignore.NAME} in the same directory. */
    boolean isIgnored(String file) throws IOException {
        var path = Path.of(file);
        return read(path.resolveSibling(".pve-ignore." + path.getFileName()).toString())
                .isPresent();
    }

    /** Replaces a file or a link in one step, unless it is ignored or has the content. A full volume therefore still starts. */
    void write(String file, String content) throws IOException {
        if (isIgnored(file) || read(file).equals(Optional.of(content))) {
            return;
        }
        publish(file, content, Map.of("uid", ids.rootUser(), "gid", ids.rootGroup(), "mode", 0644));
    }

    /** Replaces a regular file and keeps its owner and mode, or creates one that only the container's root user can read. */
    void rewrite(String file, String content) throws IOException {
        var target = temporary(file).resolveSibling(Path.of(file).getFileName());
        if (Files.isRegularFile(target, NOFOLLOW_LINKS)) {
            publish(file, content, Files.readAttributes(target, "unix:uid,gid,mode", NOFOLLOW_LINKS));
        } else if (Files.exists(target, NOFOLLOW_LINKS)) {
            throw new IOException(
                    file + " in the container is a symbolic link or a special file, but must be a regular file");
        } else {
            publish(file, content, Map.of("uid", ids.rootUser(), "gid", ids.rootGroup(), "mode", 0600));
        }
    }

    private void publish(String file, String content, Map<String, Object> attributes) throws IOException {
        var temporary = temporary(file);
        try {
            Files.createFile(
                    temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(temporary, content, ISO_8859_1, StandardOpenOption.WRITE, NOFOLLOW_LINKS);
            for (var attribute : attributes.entrySet()) {
                Files.setAttribute(temporary, "unix:" + attribute.getKey(), attribute.getValue(), NOFOLLOW_LINKS);
            }
            replace(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Replaces a file with a symbolic link, unless it is ignored. */
    void link(String file, Path target) throws IOException {
        if (!isIgnored(file)) {
            var link = Files.createSymbolicLink(temporary(file), target);
            own(link);
            replace(link, file);
        }
    }

    private Path temporary(String file) throws IOException {
        var temporary = createDirectories(Path.of(file.substring(0, file.lastIndexOf('/') + 1)))
                .resolve(".quorate.tmp");
        Files.deleteIfExists(temporary);
        return temporary;
    }

    private static void replace(Path temporary, String file) throws IOException {
        DurableFiles.publish(temporary, temporary.resolveSibling(Path.of(file).getFileName()));
    }

    /** Gives a file of the host to the container's root user. */
    void own(Path path) throws IOException {
        Files.setAttribute(path, "unix:uid", ids.rootUser(), NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:gid", ids.rootGroup(), NOFOLLOW_LINKS);
    }
}
