package org.quorate.firewall.operations;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.OperationException;

/**
 * The options of one kind of file.
 *
 * @param neutral options of Proxmox VE that can be set to only one value, unless they are flags
 */
record OptionSet(List<String> flags, List<String> texts, Map<String, String> neutral) {
    static final OptionSet CLUSTER = new OptionSet(
            List.of("enable", "ebtables"),
            List.of("policy_in", "policy_out", "log_ratelimit"),
            FirewallFile.NEUTRAL_CLUSTER_OPTIONS);
    static final OptionSet NODE = new OptionSet(
            List.of("enable", "ndp", "nosmurfs", "tcpflags"),
            List.of("log_level_in", "log_level_out"),
            FirewallFile.NEUTRAL_NODE_OPTIONS);
    static final OptionSet GUEST = new OptionSet(
            List.of("enable", "macfilter", "ipfilter", "dhcp", "ndp", "radv"),
            List.of("policy_in", "policy_out", "log_level_in", "log_level_out"),
            Map.of());

    boolean has(String name) {
        return flags.contains(name) || texts.contains(name) || neutral.containsKey(name);
    }

    /** Returns the values as a file has them. Checks their form; the compiler checks their meaning. */
    Map<String, String> normalized(Map<String, String> given) {
        var values = new TreeMap<String, String>();
        var errors = new TreeMap<String, String>();
        given.forEach((name, text) -> {
            boolean flag =
                    flags.contains(name) || neutral.getOrDefault(name, "").matches("[01]");
            var value = flag && !text.isEmpty()
                    ? Values.bool(text).map(on -> on ? "1" : "0").orElse(text)
                    : text;
            var only = flags.contains(name) ? value : neutral.getOrDefault(name, value);
            if (!has(name)) {
                errors.put(
                        name,
                        "is not supported here; use " + String.join(", ", flags) + ", " + String.join(", ", texts));
            } else if (!value.isEmpty() && !value.equals(only)) {
                errors.put(name, "is not supported; omit it" + (only.isEmpty() ? "" : ", or use " + only));
            } else if (flag && !value.matches("|0|1")) {
                errors.put(name, "must be 0 or 1");
            } else if (!value.matches("[A-Za-z0-9=,/]{0,256}")) {
                errors.put(name, "must be at most 256 letters, digits and = , / without spaces");
            } else {
                values.put(name, value);
            }
        });
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        return values;
    }
}
