package org.quorate.plugins.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A directory with the content of a bundle. It is packed into a JAR, which is checked and installed as any other. */
final class ExplodedBundle {
    /** The same content must yield the same digest. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ExplodedBundle() {}

    static boolean isOne(Path path) {
        return Files.exists(path.resolve(JarFile.MANIFEST_NAME));
    }

    /** Returns a text that changes when a file below the directory is added, written or removed. */
    static String stamp(Path directory) throws IOException {
        var all = new StringBuilder();
        for (var path : content(directory)) {
            all.append(path).append(' ').append(JarStore.stamp(path)).append('\n');
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(UTF_8)).toString();
    }

    static Path pack(Path directory, Path jar) throws IOException {
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (var path : content(directory)) {
                boolean isDirectory = Files.isDirectory(path);
                if (!isDirectory && !Files.isRegularFile(path)) {
                    throw new IOException(path + " is not a regular file");
                }
                var entry = new ZipEntry(directory.relativize(path) + (isDirectory ? "/" : ""));
                entry.setTimeLocal(ENTRY_TIME);
                out.putNextEntry(entry);
                if (!isDirectory) {
                    Files.copy(path, out);
                }
            }
        }
        return jar;
    }

    private static List<Path> content(Path directory) throws IOException {
        try (var paths = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            return paths.skip(1).sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
