package org.quorate.firewall.operations;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.spi.operation.OperationException;

/** The options that have an effect in one kind of file. */
record OptionSet(List<String> flags, List<String> texts) {
    static final OptionSet CLUSTER =
            new OptionSet(List.of("enable"), List.of("policy_in", "policy_out", "log_ratelimit"));
    static final OptionSet NODE =
            new OptionSet(List.of("enable", "ndp", "nosmurfs", "tcpflags"), List.of("log_level_in", "log_level_out"));
    static final OptionSet GUEST = new OptionSet(
            List.of("enable", "macfilter", "ipfilter", "dhcp", "ndp", "radv"),
            List.of("policy_in", "policy_out", "log_level_in", "log_level_out"));

    boolean has(String name) {
        return flags.contains(name) || texts.contains(name);
    }

    /** Returns the values as a file has them. Checks their form; the compiler checks their meaning. */
    Map<String, String> normalized(Map<String, String> given) {
        var values = new TreeMap<String, String>();
        var errors = new TreeMap<String, String>();
        given.forEach((name, value) -> {
            if (!has(name)) {
                errors.put(
                        name,
                        "is not supported here; use " + String.join(", ", flags) + ", " + String.join(", ", texts));
            } else if (flags.contains(name) && !value.matches("|0|1|true|false")) {
                errors.put(name, "must be 0 or 1");
            } else if (!value.matches("[A-Za-z0-9=,/]{0,256}")) {
                errors.put(name, "must be at most 256 letters, digits and = , / without spaces");
            } else {
                values.put(
                        name, flags.contains(name) ? value.replace("true", "1").replace("false", "0") : value);
            }
        });
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        return values;
    }
}
