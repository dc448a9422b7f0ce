package org.quorate.ha.command;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;

/** The keys of a service, as the routes and {@code ha-manager} take them. */
public record ServiceKeys(
        @Lenient
        @Field(
                value = STATE,
                pattern = "started|stopped|enabled|disabled|ignored",
                rule = "'started', 'stopped', 'disabled' or 'ignored'")
        Optional<String> state,

        @Lenient @Field(value = GROUP, pattern = "(" + SectionName.PATTERN + ")?", rule = SectionName.RULE)
        Optional<String> group,

        @Lenient @Name("max_restart") @Field(value = MAX_RESTART, most = 10)
        Optional<Integer> maxRestart,

        @Lenient @Name("max_relocate") @Field(value = MAX_RELOCATE, most = 10)
        Optional<Integer> maxRelocate,

        @Field(FAILBACK) Optional<Boolean> failback,
        @Lenient @Field(value = "comment", longest = 4096) Optional<String> comment,

        @Field(value = "service type, which must match the ID", pattern = "[a-z][a-z0-9-]*", rule = "a type such as vm")
        Optional<String> type,

        @Secret
        @Field(
                value =
                        "runtime options, one per line, such as agent=heartbeat:apache; requires Permissions.Modify on /",
                pattern = "([A-Za-z][A-Za-z0-9_-]*=[^\\n]*(\\n|$))*",
                rule = "KEY=VALUE on each line",
                longest = 65536)
        Optional<String> options) {
    /** Keys that only the resource manager reads. All others reach a runtime. */
    static final Set<String> OF_MANAGER =
            Set.of("state", "group", "max_restart", "max_relocate", "failback", "comment");

    private static final String STATE = "requested state: started (default), stopped, disabled or ignored";
    private static final String GROUP = "group of nodes";
    private static final String MAX_RESTART = "start attempts on a node, in addition to the first (default: 1)";
    private static final String MAX_RELOCATE = "nodes to try, in addition to the first (default: 1)";
    private static final String FAILBACK = "move to a node with a higher priority when one is available (default: 1)";

    /** Any keys of a service. Agents have parameters named {@code sid}, {@code type} and {@code options}, so those are not reserved. */
    public record Assignments(
            @Name("SERVICE-ID") @Field(ServiceId.HELP) ServiceId sid,
            @Field(STATE) Optional<String> state,

            @Secret
            @Lenient
            @Keys({
                "group GROUP: " + GROUP,
                "max_restart COUNT: " + MAX_RESTART,
                "max_relocate COUNT: " + MAX_RELOCATE,
                "failback: " + FAILBACK,
                "comment TEXT: comment"
            })
            OpenParameters others) {
        Map<String, String> given() {
            var given = new TreeMap<>(others.values());
            SectionValues.put(given, "state", state);
            return given;
        }
    }

    /** Refuses to set or delete a runtime's keys unless the caller is root-equivalent: they decide what runs as root on the nodes. */
    static void authorize(Set<String> keys, Caller caller) {
        for (var key : keys) {
            if (!OF_MANAGER.contains(key) && !caller.isRootEquivalent()) {
                throw OperationException.forbidden(
                        "Permissions.Modify on / to change '" + key + "', because agents run as root");
            }
        }
    }

    Map<String, String> given() {
        var given = new LinkedHashMap<String, String>();
        SectionValues.put(given, "state", state);
        SectionValues.put(given, "group", group);
        SectionValues.put(given, "max_restart", maxRestart);
        SectionValues.put(given, "max_relocate", maxRelocate);
        SectionValues.put(given, "failback", failback);
        SectionValues.put(given, "comment", comment);
        for (var line : options.orElse("").lines().toList()) {
            var pair = line.split("=", 2);
            if (pair.length < 2) { // the pattern accepts a carriage return in a value
                throw OperationException.invalid("options", "must be KEY=VALUE on each line");
            }
            given.put(pair[0], pair[1]);
        }
        return given;
    }

    /** Refuses a type that contradicts the service ID. */
    void checkType(String service) {
        if (type.isPresent() && !service.startsWith(type.get() + ":")) {
            throw OperationException.invalid("type", "'" + type.get() + "' does not match the service ID " + service);
        }
    }
}
