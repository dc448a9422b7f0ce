package org.quorate.pve.formats;

import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The value of {@code prune-backups}, which decides which archives of a guest are kept. */
public final class Retention {
    /** The key of a storage, of a backup job and of {@code vzdump}. */
    public static final String KEY = "prune-backups";

    /** The deprecated key that stands for {@code keep-last}. */
    public static final String MAX_FILES = "maxfiles";

    /** Removes nothing. */
    public static final Retention KEEP_ALL = new Retention(Map.of());

    private static final String ALL = "keep-all";
    private static final KeySchema OPTIONS = KeySchema.EMPTY
            .optional(ValueType.BOOLEAN, ALL)
            .optional(ValueType.INTEGER, Stream.of(Rule.values()).map(Rule::key).toArray(String[]::new));
    private static final ValueType PROPERTIES = ValueType.properties("", OPTIONS);

    /** The type of the key. Converts to a {@code Map}. */
    public static final ValueType TYPE = ValueType.of(value -> {
        var options = (Map<?, ?>) PROPERTIES.convert(value);
        if (Long.valueOf(1).equals(options.get(ALL)) && !counts(options).isEmpty()) {
            throw new FormatException("is invalid: keep-all=1 excludes the other options");
        }
        return options;
    });

    /** The name of an archive is advanced by a second if it is taken, and the clocks of nodes differ slightly. */
    private static final long CLOCK_TOLERANCE_MINUTES = 1;

    /**
     * One archive.
     *
     * @param time the local time in its name
     * @param good whether it is complete, and no verification has failed
     */
    public record Archive(String name, LocalDateTime time, boolean good, boolean isProtected) {}

    /** The options, in the order in which they apply. */
    private enum Rule {
        LAST,
        HOURLY,
        DAILY,
        WEEKLY,
        MONTHLY,
        YEARLY;

        String key() {
            return "keep-" + name().toLowerCase(Locale.ROOT);
        }

        /** Returns a value that the archives of one period share. */
        Object period(Archive archive) {
            var time = archive.time();
            return switch (this) {
                case LAST -> archive.name();
                case HOURLY -> time.truncatedTo(ChronoUnit.HOURS);
                case DAILY -> time.toLocalDate();
                case WEEKLY ->
                    List.of(time.get(IsoFields.WEEK_BASED_YEAR), time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
                case MONTHLY -> List.of(time.getYear(), time.getMonthValue());
                case YEARLY -> time.getYear();
            };
        }
    }

    /** The counts above 0, in the order of the rules. */
    private final Map<Rule, Long> counts;

    private Retention(Map<Rule, Long> counts) {
        this.counts = counts;
    }

    /** Parses a value such as {@code keep-last=3,keep-weekly=4}. One without a count above 0 keeps all archives. */
    public static Retention parse(String text) throws FormatException {
        return new Retention(counts((Map<?, ?>) TYPE.parse(KEY, text)));
    }

    /** Reads {@value #KEY}, or else {@value #MAX_FILES}, from the keys of a storage or request; empty if it has neither. */
    public static Optional<Retention> of(Map<String, String> keys) throws FormatException {
        if (keys.containsKey(KEY)) {
            return Optional.of(parse(keys.get(KEY)));
        }
        return keys.containsKey(MAX_FILES)
                ? Optional.of(parse("keep-last=" + ValueType.INTEGER.parse(MAX_FILES, keys.get(MAX_FILES))))
                : Optional.empty();
    }

    private static Map<Rule, Long> counts(Map<?, ?> options) {
        var counts = new EnumMap<Rule, Long>(Rule.class);
        for (var rule : Rule.values()) {
            if (options.get(rule.key()) instanceof Long count && count > 0) {
                counts.put(rule, count);
            }
        }
        return counts;
    }

    /** Returns whether nothing is ever removed. */
    public boolean keepsAll() {
        return counts.isEmpty();
    }

    /**
     * Returns the archives of one guest that are to be removed, oldest first. Each has a newer good archive that stays.
     *
     * <p>Only good archives count. One that is not good stays as long as it would if all were good. A protected archive stays and does not count.
     * The same holds for an archive from the future, which would otherwise displace all that follow it.
     */
    public List<Archive> obsolete(List<Archive> archives, LocalDateTime now) {
        var latest = now.plusMinutes(CLOCK_TOLERANCE_MINUTES);
        var past = archives.stream()
                .filter(archive -> !archive.time().isAfter(latest))
                .sorted(Comparator.comparing(Archive::time)
                        .thenComparing(Archive::name)
                        .reversed())
                .toList();
        if (keepsAll()) {
            return List.of();
        }
        var counted = past.stream().filter(archive -> !archive.isProtected()).toList();
        var keptGood = kept(counted.stream().filter(Archive::good).toList());
        var keptIfAllWereGood = kept(counted);
        return past.stream()
                .dropWhile(archive -> !archive.good())
                .filter(archive -> !archive.isProtected())
                .filter(archive -> !(archive.good() ? keptGood : keptIfAllWereGood).contains(archive))
                .toList()
                .reversed();
    }

    /** Each rule keeps the newest archive of its periods. It skips periods with a kept archive, and archives in the periods of earlier rules. */
    private Set<Archive> kept(List<Archive> newestFirst) {
        var kept = new HashSet<Archive>();
        var covered = new HashSet<Archive>();
        counts.forEach((rule, count) -> {
            var served = kept.stream().map(rule::period).collect(Collectors.toSet());
            var periods = new HashSet<Object>();
            for (var archive : newestFirst) {
                var period = rule.period(archive);
                if (covered.contains(archive) || served.contains(period)) {
                    continue;
                }
                if (periods.size() < count && periods.add(period)) {
                    kept.add(archive);
                }
                if (periods.contains(period)) {
                    covered.add(archive);
                }
            }
        });
        return kept;
    }

    /** Returns the value in a form that {@link #parse} reads. */
    @Override
    public String toString() {
        return keepsAll()
                ? ALL + "=1"
                : counts.entrySet().stream()
                        .map(count -> count.getKey().key() + "=" + count.getValue())
                        .collect(Collectors.joining(","));
    }
}
