package quorate.notifications.core;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.events.Severity;

/**
 * One aspect of a notification, which matchers judge on its own. A failed node often has three: fencing, failover and health.
 *
 * @param hostname the node that is affected; may be empty
 * @param job the id of a replication or backup job; may be empty
 */
public record Topic(String type, Severity severity, String hostname, String job) {
    /** The types that matchers see. */
    public static final List<String> TYPES =
            List.of("failover", "fencing", "guest", "health", "quarantine", "quorum", "replication", "vzdump");

    /** Returns the fields that have a value, under the names that Proxmox VE uses. */
    public Map<String, String> fields() {
        var fields = new TreeMap<>(Map.of("type", type, "hostname", hostname, "job-id", job));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    /** Returns the severity as matchers and templates name it. */
    public String level() {
        return severity.name().toLowerCase(Locale.ROOT);
    }
}
