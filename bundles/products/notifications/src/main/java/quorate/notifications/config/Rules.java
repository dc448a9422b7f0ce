package quorate.notifications.config;

import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.Values;
import quorate.notifications.core.Topic;

/** Parses and applies the rules of a matcher. The parsers throw an {@link IllegalArgumentException}. */
final class Rules {
    private static final List<String> SEVERITIES = List.of("info", "notice", "warning", "error", "unknown");
    private static final Pattern FIELD = Pattern.compile("(exact|regex):([\\w.-]+)=(.+)");
    private static final Pattern CALENDAR =
            Pattern.compile("(?:([a-z,.-]+)\\s+)?(\\d\\d?)(?::([0-5]?\\d))?\\s*-\\s*(\\d\\d?)(?::([0-5]?\\d))?");
    private static final String CALENDAR_RULE =
            "must be optional days and a period within one day, such as 'mon..fri 8:00-17:30'";

    /** Proxmox VE routes its own messages with the same matchers. */
    private static final List<String> PROXMOX_TYPES = List.of("package-updates", "system-mail");

    private Rules() {}

    /** Returns a warning if a valid rule names a field or a type that no message has. */
    static Optional<String> unknownName(String rule) {
        var parts = FIELD.matcher(rule);
        if (parts.matches() && !List.of("type", "hostname", "job-id").contains(parts.group(2))) {
            return Optional.of("no message has the field '" + parts.group(2) + "'; use type, hostname or job-id");
        }
        if (!parts.matches() || !rule.startsWith("exact:type=")) {
            return Optional.empty();
        }
        return Values.list(parts.group(3)).stream()
                .filter(type -> !Topic.TYPES.contains(type) && !PROXMOX_TYPES.contains(type))
                .findFirst()
                .map(type -> "no message has the type '" + type + "'; use " + String.join(", ", Topic.TYPES));
    }

    static boolean matches(Entry matcher, Topic topic, ZonedDateTime time) {
        var results = new ArrayList<Boolean>();
        matcher.all("match-field").forEach(rule -> results.add(field(rule).test(topic)));
        matcher.all("match-severity").forEach(rule -> results.add(severity(rule).test(topic)));
        matcher.all("match-calendar").forEach(rule -> results.add(calendar(rule).test(time)));
        boolean matched =
                !results.contains(false) || (matcher.get("mode", "all").equals("any") && results.contains(true));
        return matched != matcher.isSet("invert-match");
    }

    static Predicate<Topic> field(String rule) {
        var parts = FIELD.matcher(rule);
        require(parts.matches(), "must be exact:FIELD=VALUE,... or regex:FIELD=PATTERN");
        try {
            Predicate<String> accepts = parts.group(1).equals("exact")
                    ? Values.list(parts.group(3))::contains
                    : Pattern.compile(parts.group(3)).asPredicate();
            return topic -> Optional.ofNullable(topic.fields().get(parts.group(2)))
                    .filter(accepts)
                    .isPresent();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("has an invalid pattern: " + e.getDescription(), e);
        }
    }

    static Predicate<Topic> severity(String rule) {
        var levels = List.of(rule.split("\\s*,\\s*", -1));
        require(SEVERITIES.containsAll(levels), "must be a comma-separated list of " + String.join(", ", SEVERITIES));
        return topic -> levels.contains(topic.level());
    }

    static Predicate<ZonedDateTime> calendar(String rule) {
        var parts = CALENDAR.matcher(rule.toLowerCase(Locale.ROOT));
        require(parts.matches(), CALENDAR_RULE);
        var days = EnumSet.noneOf(DayOfWeek.class);
        for (var range : Objects.requireNonNullElse(parts.group(1), "mon..sun").split(",", -1)) {
            var ends = List.of(range.split("\\.\\.|-", 2));
            var last = day(ends.getLast());
            Stream.iterate(day(ends.getFirst()), day -> day != last, day -> day.plus(1))
                    .forEach(days::add);
            days.add(last);
        }
        int from = minutes(parts.group(2), parts.group(3));
        int to = minutes(parts.group(4), parts.group(5));
        require(from < to && to <= 24 * 60, CALENDAR_RULE);
        return time -> {
            int minute = time.getHour() * 60 + time.getMinute();
            return days.contains(time.getDayOfWeek()) && from <= minute && minute < to;
        };
    }

    private static DayOfWeek day(String name) {
        return Stream.of(DayOfWeek.values())
                .filter(day -> day.name().equalsIgnoreCase(name)
                        || day.name().substring(0, 3).equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(CALENDAR_RULE));
    }

    private static int minutes(String hour, @Nullable String minute) {
        return Integer.parseInt(hour) * 60 + (minute == null ? 0 : Integer.parseInt(minute));
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new IllegalArgumentException(problem);
        }
    }
}
