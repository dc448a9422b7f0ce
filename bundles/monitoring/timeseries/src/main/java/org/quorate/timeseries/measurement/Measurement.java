package org.quorate.timeseries.measurement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The latest measurement of one object.
 *
 * @param values the columns that hold a number, including {@code time} in seconds since the epoch
 */
public record Measurement(Kind kind, String name, Map<String, Double> values) {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,20}([.][0-9]{1,30})?([eE][-+]?[0-9]{1,2})?");

    /** Parses the measurements of {@code ClusterStatus}. Omits the keys of other kinds, and stopped guests, of which there can be thousands. */
    public static List<Measurement> all(Map<String, String> published) {
        var active = new ArrayList<Measurement>();
        published.forEach((key, text) -> {
            if (!isOfStoppedGuest(key, text)) {
                parse(key, text).ifPresent(active::add);
            }
        });
        return active;
    }

    /** The state is the third column, after the uptime and the name. */
    private static boolean isOfStoppedGuest(String key, String text) {
        return (key.startsWith("pve-vm-") || key.startsWith("pve2.3-vm/"))
                && text.startsWith(":stopped:", text.indexOf(':', text.indexOf(':') + 1));
    }

    private static Optional<Measurement> parse(String key, String text) {
        for (var kind : Kind.values()) {
            var matcher = kind.key.matcher(key);
            if (matcher.matches()) {
                var columns = kind.columns();
                var fields = text.split(":", -1);
                var values = new HashMap<String, Double>();
                for (int i = 0; i < Math.min(columns.size(), fields.length); i++) {
                    if (NUMBER.matcher(fields[i]).matches()) {
                        values.put(columns.get(i), Double.parseDouble(fields[i]));
                    }
                }
                return Optional.of(new Measurement(kind, matcher.group(1), Map.copyOf(values)));
            }
        }
        return Optional.empty();
    }
}
