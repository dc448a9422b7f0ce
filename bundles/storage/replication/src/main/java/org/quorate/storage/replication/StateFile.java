package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.quorate.support.DurableFiles;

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
        DurableFiles.write(path, out -> properties.store(out, null));
    }

    /** Returns the time of the last write, in whole seconds; the epoch if the file does not exist. */
    Instant modified() throws IOException {
        return Files.exists(path)
                ? Files.getLastModifiedTime(path).toInstant().truncatedTo(ChronoUnit.SECONDS)
                : Instant.EPOCH;
    }

    void delete() throws IOException {
        DurableFiles.delete(path);
    }

    IOException corrupt(RuntimeException cause) {
        return new IOException(
                path + " is corrupt; delete it. The replicas of its guest on this node then count as ordinary volumes",
                cause);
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
