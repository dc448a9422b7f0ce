package org.quorate.events.timeline;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.events.EventQuery;

/**
 * The options of the timeline commands, as the operator typed them. An empty text selects everything.
 *
 * @param nodes names separated by commas
 * @param types types or their leading words, separated by commas
 */
public record QueryOptions(String since, String until, String nodes, String types, int limit) {
    /** The number of events without {@code --limit}. */
    public static final int DEFAULT_LIMIT = 100;

    private static final Pattern AGE = Pattern.compile("(\\d{1,6})([smhd])");
    private static final Pattern TYPE = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*");
    private static final int MAX_LIST_CHARS = 1024;

    /**
     * Parses the options.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    public EventQuery query(Instant now, ZoneId zone) {
        var typeSet = list("--type", types);
        for (var type : typeSet) {
            if (!TYPE.matcher(type).matches()) {
                throw new IllegalArgumentException("--type: '" + type
                        + "' is not an event type; give a type such as fence.confirmed, or its first word");
            }
        }
        return new EventQuery(
                since.isEmpty() ? Instant.EPOCH : time("--since", since, now, zone),
                until.isEmpty() ? Instant.MAX : time("--until", until, now, zone),
                list("--node", nodes),
                typeSet,
                limit);
    }

    private static Set<String> list(String option, String text) {
        if (text.length() > MAX_LIST_CHARS) {
            throw new IllegalArgumentException(option + " is longer than " + MAX_LIST_CHARS + " characters");
        }
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Instant time(String option, String text, Instant now, ZoneId zone) {
        var age = AGE.matcher(text);
        if (age.matches()) {
            var unit = switch (age.group(2)) {
                case "s" -> ChronoUnit.SECONDS;
                case "m" -> ChronoUnit.MINUTES;
                case "h" -> ChronoUnit.HOURS;
                default -> ChronoUnit.DAYS;
            };
            return now.minus(Long.parseLong(age.group(1)), unit);
        }
        var iso = text.replace(' ', 'T');
        try {
            var parsed = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    iso.contains("T") ? iso : iso + "T00:00", OffsetDateTime::from, LocalDateTime::from);
            return parsed instanceof LocalDateTime local ? local.atZone(zone).toInstant() : Instant.from(parsed);
        } catch (DateTimeException _) {
            throw new IllegalArgumentException(option + ": '" + text
                    + "' is not a time; give an age such as 30m, 2h or 7d, or a time such as '2026-03-01 03:10'");
        }
    }
}
