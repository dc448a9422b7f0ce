package org.quorate.firewall.rules;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.firewall.rules.Rule.Action;
import org.quorate.firewall.rules.Rule.LogLevel;
import org.quorate.pve.formats.FirewallDocument;

/** Reads the options of a file. An invalid value is reported, and the default applies. */
final class Options {
    private final Map<String, FirewallDocument.Entry> unread = new LinkedHashMap<>();
    private final Problems problems;

    private interface Parser<T> {
        T parse(String text) throws InvalidLine;
    }

    Options(FirewallDocument document, Problems problems) {
        document.options().forEach(option -> unread.put(option.name(), option));
        this.problems = problems;
    }

    private <T> T read(String name, T fallback, Parser<T> parser) {
        var option = unread.remove(name);
        if (option == null) {
            return fallback;
        }
        try {
            return parser.parse(option.value());
        } catch (InvalidLine e) {
            problems.skipped(option.line(), e.in(name));
            return fallback;
        }
    }

    boolean flag(String name, boolean fallback) {
        return read(name, fallback, text -> {
            if (!text.matches("[0-9]+")) {
                throw new InvalidLine("invalid value " + FirewallDocument.quote(text) + " of " + name, "use 0 or 1");
            }
            return !text.matches("0+");
        });
    }

    /** Reads {@code enable}. An invalid value counts as 1, so that a typing error does not remove the protection. */
    boolean enable(boolean fallback) {
        var option = unread.get("enable");
        if (option != null && !option.value().matches("[0-9]+")) {
            unread.remove("enable");
            problems.note(
                    option.line(),
                    "invalid value " + FirewallDocument.quote(option.value()) + " of enable counts as 1",
                    "use 0 or 1");
            return true;
        }
        return flag("enable", fallback);
    }

    Action policy(String name, Action fallback) {
        return read(name, fallback, text -> Rule.constant(Action.class, "policy", text));
    }

    LogLevel level(String name) {
        return read(name, LogLevel.NOLOG, text -> Rule.constant(LogLevel.class, "log level", text));
    }

    /** Returns the statement that limits logging; empty for no limit. */
    String logLimit() {
        return read("log_ratelimit", "limit rate 1/second burst 5 packets", Options::logLimit);
    }

    private static String logLimit(String text) throws InvalidLine {
        boolean enabled = true;
        int rate = 1;
        int burst = 5;
        var unit = "second";
        for (var part : text.split("\\s*,\\s*", -1)) {
            if (part.matches("(enable=)?[01]")) {
                enabled = part.endsWith("1");
            } else if (part.matches("burst=[0-9]{1,4}")) {
                burst = Integer.parseInt(part.substring("burst=".length()));
            } else if (part.matches("rate=[1-9][0-9]{0,5}/(second|minute|hour|day)")) {
                rate = Integer.parseInt(part.replaceAll("\\D", ""));
                unit = part.substring(part.indexOf('/') + 1);
            } else {
                throw new InvalidLine(
                        "invalid log_ratelimit " + FirewallDocument.quote(part),
                        "write it like enable=1,rate=1/second,burst=5");
            }
        }
        return enabled ? "limit rate " + rate + "/" + unit + " burst " + Math.max(1, burst) + " packets" : "";
    }

    /** Reads the options that have the given value, and therefore need no rule. */
    void accept(Map<String, String> neutral) {
        unread.values().removeIf(option -> option.value().equalsIgnoreCase(neutral.get(option.name())));
    }

    /** Reports the options that were not read. */
    void finish() {
        unread.values()
                .forEach(option -> problems.note(
                        option.line(),
                        "the option " + FirewallDocument.quote(option.name()) + " has no effect in this file",
                        "check its spelling, or remove it"));
    }
}
