package org.quorate.storage.backup;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The standard name of an archive.
 *
 * @param type {@code qemu} or {@code lxc}
 * @param time the local time of the node that wrote it
 */
record ArchiveName(String file, String type, long guest, LocalDateTime time) {
    private static final Pattern STANDARD = Pattern.compile(
            "vzdump-(qemu|lxc)-([1-9][0-9]{0,8})-([0-9_]{10}-[0-9_]{8})\\.(qva|tgz|(tar|vma)(\\.[a-z0-9]+)?)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu_MM_dd-HH_mm_ss").withResolverStyle(ResolverStyle.STRICT);

    /** Returns empty for a file that has been renamed, or is no archive. */
    static Optional<ArchiveName> parse(String file) {
        var match = STANDARD.matcher(file);
        try {
            return match.matches()
                    ? Optional.of(new ArchiveName(
                            file,
                            match.group(1),
                            Long.parseLong(match.group(2)),
                            LocalDateTime.parse(match.group(3), TIME)))
                    : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Returns the beginning that the names of the guest's archives share. */
    String stem() {
        return "vzdump-" + type + "-" + guest + "-";
    }
}
