package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads files that can vanish at any time, such as those in {@code /proc} and {@code /sys}. */
final class KernelFiles {
    private KernelFiles() {}

    /** Returns the stripped content; empty if the file or its process is gone. */
    static String read(Path file) {
        try {
            return Files.readString(file, ISO_8859_1).strip();
        } catch (IOException _) {
            return "";
        }
    }

    static String read(long pid, String name) {
        return read(Path.of("/proc/" + pid, name));
    }

    /** Returns the subdirectories; none if the directory is gone. */
    static List<Path> directories(Path parent) {
        try (var entries = Files.list(parent)) {
            return entries.filter(entry -> Files.isDirectory(entry, NOFOLLOW_LINKS))
                    .toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** Returns the sum of the numbers that the pattern's first group matches; empty if there is no match. */
    static Optional<Long> sum(String text, String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> Long.valueOf(match.group(1)))
                .reduce(Long::sum);
    }
}
