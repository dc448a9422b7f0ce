package org.quorate.launcher;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.logging.Level;
import org.quorate.config.CorosyncConf;
import org.quorate.config.CorosyncConf.Entry;
import org.quorate.config.CorosyncConf.Section;

/** Reads {@link LogRules} from a {@code corosync.conf} whose values have been validated. */
final class LoggingSection {
    private static final List<String> PRIORITIES =
            List.of("emerg", "alert", "crit", "err", "warning", "notice", "info", "debug");
    private static final List<String> FACILITIES = List.of(
            "kern", "user", "mail", "daemon", "auth", "syslog", "lpr", "news", "uucp", "cron", "authpriv", "ftp");
    private static final int LOCAL0 = 16;

    /** The loggers that correspond to corosync's subsystems. */
    private static final Map<String, List<String>> SUBSYSTEMS = Map.of(
            "MAIN", List.of("org.quorate.launcher", "org.quorate.node"),
            "TOTEM", List.of("org.quorate.group.host", "org.quorate.totem"),
            "KNET", List.of("org.quorate.transport", "org.quorate.link", "org.quorate.datagram"),
            "CPG", List.of("org.quorate.group.guard", "org.quorate.group.host.LocalProcess"),
            "CFG", List.of("org.quorate.config"),
            "CMAP", List.of("org.quorate.config"),
            "QUORUM", List.of("org.quorate.quorum"),
            "VOTEQ", List.of("org.quorate.quorum.votequorum"),
            "QDEVICE", List.of("org.quorate.quorum.qnetd"));

    private final CorosyncConf document;
    private final List<String> problems = new ArrayList<>();

    private LoggingSection(CorosyncConf document) {
        this.document = document;
    }

    static LogRules read(CorosyncConf document) {
        return new LoggingSection(document).rules();
    }

    private LogRules rules() {
        var general = entries(Map.of(), document.sections("logging"));
        var subsystems = new HashMap<String, LogRule>();
        for (var section : document.sections("logging.logger_subsys")) {
            var keys = entries(general, List.of(section));
            var rule = rule(keys);
            var name = section.value("subsys").orElse("");
            var loggers = name.contains(".")
                    ? List.of(name)
                    : SUBSYSTEMS.getOrDefault(name.toUpperCase(Locale.ROOT), List.of());
            loggers.forEach(logger -> subsystems.put(logger, rule));
            // Many files name a subsystem of an old corosync only to repeat the defaults.
            if (loggers.isEmpty() && !rule.equals(rule(general))) {
                report(
                        section.line(),
                        "logger_subsys",
                        "subsystem " + name + " does not exist, so the section is ignored; use one of "
                                + String.join(", ", new TreeSet<>(SUBSYSTEMS.keySet()))
                                + ", or a logger name such as org.quorate.ha");
            }
        }
        var blackbox = general.get("blackbox");
        if (blackbox != null && isOn(general, "blackbox", false)) {
            report(
                    blackbox.line(),
                    "blackbox",
                    "Quorate has no blackbox file; remove the key, and use 'quorate timeline'");
        }
        var timestamp = switch (value(general, "timestamp", "hires")) {
            case "off" -> LogLine.Timestamp.NONE;
            case "on" -> LogLine.Timestamp.SECONDS;
            default -> LogLine.Timestamp.MILLISECONDS;
        };
        var style =
                new LogLine.Style(timestamp, isOn(general, "fileline", false), isOn(general, "function_name", false));
        var rule = rule(general);
        return new LogRules(
                rule,
                Map.copyOf(subsystems),
                style,
                problems.stream().distinct().toList());
    }

    private static Map<String, Entry> entries(Map<String, Entry> inherited, List<Section> sections) {
        var entries = new HashMap<>(inherited);
        sections.forEach(section -> section.entries().forEach(entry -> entries.put(entry.key(), entry)));
        return entries;
    }

    private LogRule rule(Map<String, Entry> keys) {
        var debug = value(keys, "debug", "off");
        boolean debugging = !debug.equals("off");
        int syslog = debugging ? LogRule.DEBUG : priority(keys, "syslog_priority");
        int file = debugging ? LogRule.DEBUG : priority(keys, "logfile_priority");
        var level =
                debug.equals("trace") ? Level.FINER : Math.max(syslog, file) == LogRule.DEBUG ? Level.FINE : Level.INFO;
        int stderr = LogRule.WARNING;
        if (keys.containsKey("to_stderr")) {
            stderr = !isOn(keys, "to_stderr", true) ? LogRule.ERROR : debugging ? LogRule.DEBUG : LogRule.INFO;
        }
        return new LogRule(
                level,
                stderr,
                isOn(keys, "to_syslog", true) ? syslog : LogRule.OFF,
                facility(value(keys, "syslog_facility", "daemon")),
                isOn(keys, "to_logfile", false)
                        ? Optional.ofNullable(keys.get("logfile")).flatMap(this::file)
                        : Optional.empty(),
                file);
    }

    private Optional<Path> file(Entry entry) {
        try {
            var path = Path.of(entry.value());
            if (path.isAbsolute()) {
                return Optional.of(path.normalize());
            }
        } catch (InvalidPathException _) {
            // reported below
        }
        report(
                entry.line(),
                "logfile",
                "found \"" + entry.value() + "\", must be an absolute path; no file is written");
        return Optional.empty();
    }

    private static int priority(Map<String, Entry> keys, String key) {
        return PRIORITIES.indexOf(value(keys, key, "info").replace("error", "err"));
    }

    private static int facility(String name) {
        if (name.matches("local[0-7]")) {
            return LOCAL0 + name.charAt(name.length() - 1) - '0';
        }
        return FACILITIES.contains(name) ? FACILITIES.indexOf(name) : LogRule.DAEMON;
    }

    private static boolean isOn(Map<String, Entry> keys, String key, boolean byDefault) {
        return List.of("yes", "on").contains(value(keys, key, byDefault ? "on" : "off"));
    }

    private static String value(Map<String, Entry> keys, String key, String byDefault) {
        var entry = keys.get(key);
        return entry == null ? byDefault : entry.value().toLowerCase(Locale.ROOT);
    }

    private void report(int line, String key, String problem) {
        problems.add(document.fileName() + ":" + line + ": logging." + key + ": " + problem);
    }
}
