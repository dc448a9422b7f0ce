package org.quorate.ha.config;

import java.util.Map;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.Values;

/**
 * The option {@code crs} of {@code datacenter.cfg}.
 *
 * @param rebalanceOnStart whether a stopped service starts on the best node instead of its own
 */
public record Scheduling(Mode mode, boolean rebalanceOnStart, Rebalancing rebalancing) {
    /** Applies without the option. */
    public static final Scheduling DEFAULT = of(Map.of());

    /** What counts as the load of a node. */
    public enum Mode {
        /** The number of services and running guests. */
        BASIC,
        /** The configured CPUs and memory of its guests. */
        STATIC,
        /** Its measured CPU and memory usage. */
        DYNAMIC
    }

    /**
     * When running guests are moved to even out the load.
     *
     * @param threshold the imbalance above which a move is considered
     * @param holdRounds for how many consecutive rounds the imbalance must exceed the threshold
     * @param margin the fraction by which a move must reduce the imbalance
     * @param topsis whether moves are ranked like placements, instead of by the resulting imbalance
     */
    public record Rebalancing(boolean enabled, double threshold, int holdRounds, double margin, boolean topsis) {}

    /** Reads the option. The default applies to a missing or invalid property; the file's own check reports those. */
    public static Scheduling of(DatacenterConfig datacenter) {
        return of(datacenter.scheduler());
    }

    private static Scheduling of(Map<String, String> properties) {
        var mode = switch (properties.getOrDefault("ha", "")) {
            case "static" -> Mode.STATIC;
            case "dynamic" -> Mode.DYNAMIC;
            default -> Mode.BASIC;
        };
        return new Scheduling(
                mode,
                flag(properties, "ha-rebalance-on-start"),
                new Rebalancing(
                        mode != Mode.BASIC && flag(properties, "ha-auto-rebalance"),
                        number(properties, "ha-auto-rebalance-threshold", 0.3),
                        (int) Math.ceil(number(properties, "ha-auto-rebalance-hold-duration", 3)),
                        number(properties, "ha-auto-rebalance-margin", 0.1),
                        properties.getOrDefault("ha-auto-rebalance-method", "").equals("topsis")));
    }

    private static boolean flag(Map<String, String> properties, String key) {
        return Values.bool(properties.getOrDefault(key, "0")).orElse(false);
    }

    private static double number(Map<String, String> properties, String key, double fallback) {
        try {
            double value = Double.parseDouble(properties.getOrDefault(key, ""));
            return Double.isFinite(value) ? value : fallback;
        } catch (NumberFormatException _) {
            return fallback;
        }
    }
}
