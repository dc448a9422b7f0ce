package org.quorate.launcher;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.stream.Stream;

/**
 * The meaning of the {@code logging} section of {@code corosync.conf}.
 *
 * @param subsystems rules by logger name; each also applies to the descendants of its logger
 * @param problems one line for each thing that cannot be honored
 */
record LogRules(LogRule general, Map<String, LogRule> subsystems, LogLine.Style style, List<String> problems) {
    /** Returns the rules of a node without {@code corosync.conf}. */
    static LogRules standalone(boolean syslog) {
        var rule = new LogRule(
                Level.INFO,
                LogRule.WARNING,
                syslog ? LogRule.INFO : LogRule.OFF,
                LogRule.DAEMON,
                Optional.empty(),
                LogRule.OFF);
        return new LogRules(rule, Map.of(), LogLine.Style.DEFAULT, List.of());
    }

    /** Returns the rule of the nearest ancestor that has one. */
    LogRule of(String logger) {
        return subsystems.entrySet().stream()
                .filter(entry -> logger.equals(entry.getKey()) || logger.startsWith(entry.getKey() + "."))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(general);
    }

    Stream<LogRule> all() {
        return Stream.concat(Stream.of(general), subsystems.values().stream());
    }
}
