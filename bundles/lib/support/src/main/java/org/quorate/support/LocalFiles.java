package org.quorate.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Inspects local files that may be missing. */
public final class LocalFiles {
    private LocalFiles() {}

    /** Returns the sorted entries of a directory; none if it does not exist. */
    public static List<Path> list(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the file names of {@link #list}. */
    public static Stream<String> names(Path directory) throws IOException {
        return list(directory).stream().map(entry -> entry.getFileName().toString());
    }

    /** Returns whether two paths are equal or lead to the same file; false if that cannot be determined. */
    public static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }
}
