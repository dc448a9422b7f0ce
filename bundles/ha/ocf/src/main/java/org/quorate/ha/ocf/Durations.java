package org.quorate.ha.ocf;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the times in metadata and options. */
final class Durations {
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}) ?(ms|msec|s|sec|m|min|h|hr|)");
    private static final Duration MAX = Duration.ofDays(7);

    private Durations() {}

    /** Returns a positive time of at most a week; a bare number means seconds. Empty for any other text. */
    static Optional<Duration> parse(@Nullable String text) {
        var time = TIME.matcher(text == null ? "" : text.strip());
        if (!time.matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(time.group(1));
        var value = switch (time.group(2)) {
            case "ms", "msec" -> Duration.ofMillis(number);
            case "m", "min" -> Duration.ofMinutes(number);
            case "h", "hr" -> Duration.ofHours(number);
            default -> Duration.ofSeconds(number);
        };
        return value.isPositive() && value.compareTo(MAX) <= 0 ? Optional.of(value) : Optional.empty();
    }

    static Duration max(Duration first, Duration second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
