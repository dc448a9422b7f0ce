package org.quorate.host;

import static org.quorate.host.JsonFields.number;
import static org.quorate.host.JsonFields.object;
import static org.quorate.host.JsonFields.objects;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.spi.operation.Reply;

/**
 * The SMART data of a disk.
 *
 * @param health {@code PASSED}, {@code FAILED} or {@code UNKNOWN}
 * @param type {@code ata} with {@code attributes}, otherwise {@code text} with {@code text}
 * @param wearout the remaining life of an SSD, in percent
 */
public record Smart(
        String health,
        Optional<String> type,
        Optional<List<Attribute>> attributes,
        Optional<String> text,
        Optional<Long> wearout)
        implements Reply {
    static final Smart UNKNOWN =
            new Smart("UNKNOWN", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final long PERCENT = 100;

    /** The attributes whose normalized value is the remaining life. */
    private static final Set<String> LIFE =
            Set.of("Media_Wearout_Indicator", "SSD_Life_Left", "Wear_Leveling_Count", "Percent_Lifetime_Remain");

    /** An ATA attribute; {@code fail} is {@code -} unless it has reached its threshold. */
    public record Attribute(
            String id,
            String name,
            long value,
            long normalized,
            long worst,
            long threshold,
            String raw,
            String flags,
            String fail)
            implements Reply {}

    /** Converts the output of {@code smartctl --json -H -A}. */
    static Smart of(JsonObject output) {
        var status = object(output, "smart_status");
        var health = UNKNOWN.health();
        if (status.containsKey("passed")) {
            health = status.getBoolean("passed", false) ? "PASSED" : "FAILED";
        }
        var attributes = objects(object(output, "ata_smart_attributes"), "table").stream()
                .map(Smart::attribute)
                .toList();
        if (!attributes.isEmpty()) {
            var life = attributes.stream()
                    .filter(attribute -> LIFE.contains(attribute.name()))
                    .map(Attribute::value)
                    .findFirst();
            return new Smart(health, Optional.of("ata"), Optional.of(attributes), Optional.empty(), life);
        }
        var used = number(object(output, "nvme_smart_health_information_log"), "percentage_used")
                .or(() -> number(output, "scsi_percentage_used_endurance_indicator"));
        return new Smart(
                health,
                Optional.of("text"),
                Optional.empty(),
                Optional.of(report(output)),
                used.map(percent -> Math.max(0, PERCENT - percent)));
    }

    Smart healthOnly() {
        return new Smart(health, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static Attribute attribute(JsonObject row) {
        long value = number(row, "value").orElse(0L);
        return new Attribute(
                number(row, "id").orElse(0L).toString(),
                row.getString("name", ""),
                value,
                value,
                number(row, "worst").orElse(0L),
                number(row, "thresh").orElse(0L),
                object(row, "raw").getString("string", ""),
                object(row, "flags").getString("string", "").strip(),
                switch (row.getString("when_failed", "")) {
                    case "now" -> "FAILING_NOW";
                    case "past" -> "In_the_past";
                    default -> "-";
                });
    }

    /** Returns smartctl's usual text, which {@code --json=o} includes. It also explains why a disk has no data. */
    private static String report(JsonObject output) {
        return object(output, "smartctl").get("output") instanceof JsonArray lines
                ? lines.getValuesAs(JsonString::getString).stream().collect(Collectors.joining("\n", "", "\n"))
                : "";
    }
}
