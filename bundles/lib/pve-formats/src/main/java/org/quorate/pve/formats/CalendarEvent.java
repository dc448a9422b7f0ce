package org.quorate.pve.formats;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A schedule of the form {@code [WEEKDAYS] [[YEAR-]MONTH-DAY] [[HOUR:]MINUTE[:SECOND]] [UTC]}, a subset of systemd's calendar events. */
public final class CalendarEvent {
    private static final int MAX_CHARS = 128;
    private static final int FIRST_YEAR = 1970;
    private static final int LAST_YEAR = 2199;
    private static final Pattern ITEM =
            Pattern.compile("(?:\\*|([0-9]{1,4})(?:\\.\\.([0-9]{1,4}))?)(?:/([0-9]{1,4}))?");
    private static final Map<String, String> KEYWORDS = Map.of(
            "minutely",
            "*:*",
            "hourly",
            "*:0",
            "daily",
            "0:0",
            "weekly",
            "mon",
            "monthly",
            "*-1",
            "yearly",
            "1-1",
            "annually",
            "1-1",
            "quarterly",
            "1/3-1",
            "semiannually",
            "1,7-1",
            "semi-annually",
            "1,7-1");

    private final boolean utc;
    private final BitSet weekdays;
    private final BitSet years;
    private final BitSet months;
    private final BitSet days;
    private final BitSet hours;
    private final BitSet minutes;
    private final BitSet seconds;

    private CalendarEvent(String text) throws FormatException {
        var lower = text.strip().toLowerCase(Locale.ROOT);
        utc = lower.endsWith("utc");
        var event = lower.substring(0, lower.length() - (utc ? 3 : 0)).strip();
        if (event.isEmpty() || text.length() > MAX_CHARS) {
            throw invalid("it must have 1 to " + MAX_CHARS + " characters");
        }
        var parts = new ArrayList<>(List.of(KEYWORDS.getOrDefault(event, event).split("\\s+", -1)));
        weekdays = weekdays(Character.isLetter(parts.getFirst().charAt(0)) ? parts.removeFirst() : "mon..sun");
        var date = fields(!parts.isEmpty() && parts.getFirst().contains("-") ? parts.removeFirst() : "*-*", "-");
        var time = fields(parts.isEmpty() ? "0:0" : parts.removeFirst(), ":");
        if (!parts.isEmpty()) {
            throw invalid("'" + parts.getFirst() + "' follows the time");
        }
        years = numbers("year", date.size() == 3 ? date.getFirst() : "*", FIRST_YEAR, LAST_YEAR);
        months = numbers("month", date.get(date.size() - 2), 1, 12);
        days = numbers("day", date.getLast(), 1, 31);
        hours = numbers("hour", time.size() == 1 ? "*" : time.getFirst(), 0, 23);
        minutes = numbers("minute", time.get(time.size() == 1 ? 0 : 1), 0, 59);
        seconds = numbers("second", time.size() == 3 ? time.getLast() : "0", 0, 59);
    }

    /** Parses a schedule, in any case. */
    public static CalendarEvent parse(String text) throws FormatException {
        return new CalendarEvent(text);
    }

    /**
     * Returns the first matching time after an instant; empty if there is none. A time that the clocks skip is moved by the length of the
     * gap, and a time that they repeat matches twice only in a schedule for every hour.
     *
     * @param local applies unless the schedule ends with {@code UTC}
     */
    public Optional<Instant> next(Instant after, ZoneId local) {
        var zone = utc ? ZoneOffset.UTC : local;
        for (var date = LocalDate.ofInstant(after, zone); date.getYear() <= LAST_YEAR; date = date.plusDays(1)) {
            if (years.get(date.getYear())
                    && months.get(date.getMonthValue())
                    && days.get(date.getDayOfMonth())
                    && weekdays.get(date.getDayOfWeek().getValue())) {
                var first = times(date, zone).filter(after::isBefore).min(Comparator.naturalOrder());
                if (first.isPresent()) {
                    return first;
                }
            }
        }
        return Optional.empty();
    }

    private Stream<Instant> times(LocalDate date, ZoneId zone) {
        boolean everyHour = hours.cardinality() == 24;
        return hours.stream()
                .boxed()
                .flatMap(hour -> minutes.stream()
                        .mapToObj(minute -> date.atTime(hour, minute).atZone(zone)))
                .flatMap(time -> everyHour ? Stream.of(time, time.withLaterOffsetAtOverlap()) : Stream.of(time))
                .flatMap(time -> seconds.stream().mapToObj(time.toInstant()::plusSeconds));
    }

    private static List<String> fields(String part, String separator) throws FormatException {
        var fields = List.of(part.split(separator, -1));
        if (fields.size() > 3) {
            throw invalid("'" + part + "' has more than three fields");
        }
        return fields;
    }

    private static BitSet weekdays(String list) throws FormatException {
        var set = new BitSet();
        for (var item : list.split(",", -1)) {
            var ends = item.split("\\.\\.", 2);
            var last = weekday(ends[ends.length - 1]);
            for (var day = weekday(ends[0]); day != last; day = day.plus(1)) {
                set.set(day.getValue());
            }
            set.set(last.getValue());
        }
        return set;
    }

    private static DayOfWeek weekday(String name) throws FormatException {
        for (var day : DayOfWeek.values()) {
            var full = day.name().toLowerCase(Locale.ROOT);
            if (name.equals(full) || name.equals(full.substring(0, 3))) {
                return day;
            }
        }
        throw invalid("'" + name + "' is not a weekday");
    }

    private static BitSet numbers(String field, String list, int minimum, int maximum) throws FormatException {
        var set = new BitSet();
        for (var item : list.split(",", -1)) {
            var match = ITEM.matcher(item);
            if (!match.matches()) {
                throw invalid("'" + item + "' is not a valid " + field);
            }
            int first = number(match.group(1), minimum);
            int last = number(match.group(2), match.group(1) == null || match.group(3) != null ? maximum : first);
            int step = number(match.group(3), 1);
            if (first < minimum || last > maximum || first > last || step < 1 || step > maximum) {
                throw invalid("the " + field + " '" + item + "' is not within " + minimum + ".." + maximum);
            }
            for (int value = first; value <= last; value += step) {
                set.set(value);
            }
        }
        return set;
    }

    private static int number(@Nullable String digits, int fallback) {
        return digits == null ? fallback : Integer.parseInt(digits);
    }

    private static FormatException invalid(String problem) {
        return new FormatException("must be a calendar event, such as */15 or mon..fri 22:00: " + problem);
    }
}
