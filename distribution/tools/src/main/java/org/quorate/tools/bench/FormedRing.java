package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * The times at which a node opened its transport and then joined a full ring, according to its log.
 *
 * @param open the last opening before that ring
 */
record FormedRing(LocalDateTime open, LocalDateTime formed) {
    /** The timestamp format of log lines. */
    private static final String TIME = "uuuu-MM-dd HH:mm:ss.SSS";

    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(TIME, Locale.ROOT);
    private static final Pattern OPEN = Pattern.compile(" transport \\S+: open$");
    private static final Pattern MEMBERS = Pattern.compile(" ring \\S+: members \\[([0-9, ]+)]$");

    /** Parses a log; empty if it contains no full ring. */
    static Optional<FormedRing> of(Path log, int members) throws StartException {
        try {
            return of(Files.readAllLines(log), members);
        } catch (IOException e) {
            throw StartException.environment(log + ": " + IoErrors.describe(e));
        }
    }

    static Optional<FormedRing> of(List<String> lines, int members) {
        Optional<LocalDateTime> open = Optional.empty();
        for (String line : lines) {
            if (OPEN.matcher(line).find()) {
                open = time(line);
            }
            var ring = MEMBERS.matcher(line);
            if (open.isPresent() && ring.find() && ring.group(1).split(",").length == members) {
                var opened = open.get();
                return time(line).map(formed -> new FormedRing(opened, formed));
            }
        }
        return Optional.empty();
    }

    /** Parses the timestamp of a log line. */
    static Optional<LocalDateTime> time(String line) {
        try {
            return Optional.of(LocalDateTime.parse(line.substring(0, Math.min(TIME.length(), line.length())), FORMAT));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Returns the seconds from the last transport opening until the last node joined the ring. */
    static double seconds(List<FormedRing> all) {
        var open =
                all.stream().map(FormedRing::open).max(LocalDateTime::compareTo).orElseThrow();
        var formed = all.stream()
                .map(FormedRing::formed)
                .max(LocalDateTime::compareTo)
                .orElseThrow();
        return Duration.between(open, formed).toMillis() / 1e3;
    }
}
