package org.quorate.firewall.rules;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.pve.formats.FirewallDocument;

/**
 * A validated rule.
 *
 * @param origin a label that the compiler has generated, such as {@code cluster.fw:12}
 * @param device a validated interface name; empty for all
 */
record Rule(
        String origin,
        boolean inbound,
        Action action,
        String device,
        Addresses source,
        Addresses destination,
        Traffic traffic,
        LogLevel log) {
    enum Action {
        ACCEPT,
        DROP,
        REJECT
    }

    enum LogLevel {
        NOLOG,
        EMERG,
        ALERT,
        CRIT,
        ERR,
        WARNING,
        NOTICE,
        INFO,
        DEBUG
    }

    static Rule acceptFrom(String origin, Addresses source, Traffic traffic) {
        return new Rule(origin, true, Action.ACCEPT, "", source, Addresses.ANY, traffic, LogLevel.NOLOG);
    }

    static Rule acceptTo(String origin, Addresses destination, Traffic traffic) {
        return new Rule(origin, false, Action.ACCEPT, "", Addresses.ANY, destination, traffic, LogLevel.NOLOG);
    }

    static Rule policy(boolean inbound, Action action, LogLevel log) {
        return new Rule(
                "policy",
                inbound,
                action,
                "",
                Addresses.ANY,
                Addresses.ANY,
                Traffic.ALL,
                action == Action.ACCEPT ? LogLevel.NOLOG : log);
    }

    static Rule blacklist(Addresses source, LogLevel log) {
        return new Rule("blacklist", true, Action.DROP, "", source, Addresses.ANY, Traffic.ALL, log);
    }

    Rule on(String other) {
        return new Rule(origin, inbound, action, other, source, destination, traffic, log);
    }

    /** Returns the constant with a name in any case. */
    static <E extends Enum<E>> E constant(Class<E> type, String what, String text) throws InvalidLine {
        var constants = List.of(type.getEnumConstants());
        return constants.stream()
                .filter(constant -> constant.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new InvalidLine(
                        "unknown " + what + " " + FirewallDocument.quote(text),
                        "use one of " + constants.stream().map(Enum::name).collect(Collectors.joining(", "))));
    }
}
