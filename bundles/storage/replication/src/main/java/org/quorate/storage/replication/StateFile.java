package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A small file of keys and values that is replaced atomically and durably. */
record StateFile(Path path) {
    /** Returns no keys if the file does not exist. */
    Properties read() throws IOException {
        var values = new Properties();
        try (var in = Files.newInputStream(path)) {
            values.load(in);
        } catch (NoSuchFileException _) {
            // Nothing has been recorded.
        } catch (IllegalArgumentException e) {
            throw corrupt(e);
        }
        return values;
    }

    void write(Map<String, String> values) throws IOException {
        var properties = new Properties();
        properties.putAll(values);
        Files.createDirectories(directory());
        var next = path.resolveSibling(path.getFileName() + ".new");
        try (var out = Files.newOutputStream(next)) {
            properties.store(out, null);
        }
        sync(next);
        Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        sync(directory());
    }

    void delete() throws IOException {
        if (Files.deleteIfExists(path)) {
            sync(directory());
        }
    }

    IOException corrupt(RuntimeException cause) {
        return new IOException(path + " is corrupt; delete it, and the replicas of its guest on this node", cause);
    }

    private Path directory() {
        return Objects.requireNonNull(path.getParent());
    }

    /** Calls fsync on a file or directory. */
    static void sync(@Nullable Path path) throws IOException {
        try (var channel = FileChannel.open(Objects.requireNonNull(path))) {
            channel.force(true);
        }
    }

    /** Lists the names in a directory, which need not exist. */
    static List<String> names(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
