package org.quorate.operations.terminal;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives numbers their units and nodes their names. The field names of Proxmox VE's API determine the unit. A name that has several
 * meanings counts only alongside the field that settles it: {@code swap} is in bytes with {@code maxswap}, and in MiB in a configuration.
 *
 * @param nodeNames by the decimal node ID
 */
public record Values(Map<String, String> nodeNames, ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}(\\.\\d+(E\\d{1,2})?)?");
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
    private static final Pattern BYTES =
            Pattern.compile("size|bytes|max(mem|disk|swap)|(mem|swap|root)(used|total|free|available)");
    private static final Pattern TIMESTAMP =
            Pattern.compile("(c|m|start|end)?time|timestamp|expire|created|(last|next)[_-](sync|try|run)");
    private static final Pattern NODES = Pattern.compile("node|node id|members|holder");
    private static final String KIB_SUFFIX = " (KiB)";
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB");

    /** Seconds of 1973; a smaller number is not a point in time. */
    private static final long MIN_TIMESTAMP = 100_000_000;

    /** Returns the title of a column whose values carry their unit. */
    static String title(String field) {
        return field.replace(KIB_SUFFIX, "");
    }

    /** Returns a value for reading, given the names of all fields of its object in lower case. */
    String readable(String field, String value, Set<String> siblings) {
        var name = field.toLowerCase(Locale.ROOT);
        if (NODES.matcher(name).matches() && value.matches("(node )?\\d+( \\d+)*")) {
            return Stream.of(value.replace("node ", "").split(" ", -1))
                    .map(id -> node(id, name.equals("node id")))
                    .collect(Collectors.joining(" "));
        }
        if (INSTANT.matcher(value).matches()) {
            return instant(value);
        }
        if (name.equals("bytes") && value.matches("\\d{1,18} of \\d{1,18}")) {
            return Stream.of(value.split(" of ", -1))
                    .map(part -> size(Long.parseLong(part)))
                    .collect(Collectors.joining(" of "));
        }
        return NUMBER.matcher(value).matches()
                ? number(name, Double.parseDouble(value), siblings).orElse(value)
                : value;
    }

    private String node(String id, boolean withId) {
        var name = nodeNames.get(id);
        return name == null || nodeNames.containsValue(id) ? id : withId ? id + " (" + name + ")" : name;
    }

    private String instant(String text) {
        try {
            return TIME.format(Instant.parse(text).atZone(zone));
        } catch (DateTimeException _) {
            return text;
        }
    }

    private Optional<String> number(String name, double number, Set<String> siblings) {
        if (name.endsWith(KIB_SUFFIX.toLowerCase(Locale.ROOT))) {
            return Optional.of(size(number * 1024));
        }
        if (isBytes(name, siblings)) {
            return Optional.of(size(number));
        }
        if (name.matches("net(in|out)|disk(read|write)")) { // rates in a time series, otherwise totals
            return Optional.of(size(number) + (siblings.contains("time") ? "/s" : ""));
        }
        if (name.equals("expire") && number == 0) {
            return Optional.of("never");
        }
        if (number >= MIN_TIMESTAMP
                && number < 1e11
                && (TIMESTAMP.matcher(name).matches() || name.equals("localtime"))) {
            return Optional.of(TIME.format(
                    Instant.ofEpochSecond((long) number).atZone(name.equals("localtime") ? ZoneOffset.UTC : zone)));
        }
        if (name.equals("uptime") || name.equals("duration")) {
            return Optional.of(duration(number));
        }
        boolean load = name.matches("cpu|iowait|wait")
                && Stream.of("maxcpu", "cpus", "cpuinfo").anyMatch(siblings::contains);
        return load || name.equals("used_fraction")
                ? Optional.of(String.format(Locale.ROOT, "%.1f%%", 100 * number))
                : Optional.empty();
    }

    private static boolean isBytes(String name, Set<String> siblings) {
        return BYTES.matcher(name).matches()
                || (name.matches("mem|disk|swap") && siblings.contains("max" + name))
                || (name.matches("total|used|free|avail|available") && siblings.containsAll(Set.of("total", "used")));
    }

    private static String size(double bytes) {
        int unit = -1;
        double scaled = bytes;
        for (; scaled >= 1024 && unit < UNITS.size() - 1; unit++) {
            scaled /= 1024;
        }
        return unit < 0 ? Math.round(bytes) + " B" : String.format(Locale.ROOT, "%.1f %s", scaled, UNITS.get(unit));
    }

    private static String duration(double seconds) {
        var time = Duration.ofSeconds((long) seconds);
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        if (time.toHours() > 0) {
            return time.toHours() + " h " + time.toMinutesPart() + " min";
        }
        return time.toMinutes() > 0
                ? time.toMinutes() + " min " + time.toSecondsPart() + " s"
                : String.format(Locale.ROOT, "%.1f s", seconds).replace(".0 ", " ");
    }
}
