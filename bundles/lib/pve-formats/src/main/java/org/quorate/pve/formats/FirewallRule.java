package org.quorate.pve.formats;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A rule of a firewall file, whose values are not validated.
 *
 * @param line the line number, starting at 1
 * @param type {@code in}, {@code out}, {@code forward} or {@code group}
 * @param action the action in upper case, or the name of the group
 * @param macro empty if there is none
 * @param options by their names in Proxmox VE's API, which {@link #OPTIONS} lists
 */
public record FirewallRule(
        int line,
        boolean enabled,
        String type,
        String action,
        String macro,
        Map<String, String> options,
        String comment) {
    /** The names of the options. */
    public static final List<String> OPTIONS =
            List.of("iface", "source", "dest", "proto", "sport", "dport", "icmp-type", "log");

    private static final Pattern MACRO = Pattern.compile("([^()]+)\\(([^()]+)\\)");

    /** Copies the options. */
    public FirewallRule {
        options = Map.copyOf(options);
    }

    /** Returns the value of an option; empty if it is absent. */
    public String option(String name) {
        return options.getOrDefault(name, "");
    }

    /** Returns the rule as a line of a file, without a line break. */
    public String text() {
        var text = new StringBuilder(enabled ? "" : "|").append(type.toUpperCase(Locale.ROOT));
        text.append(' ').append(macro.isEmpty() ? action : macro + "(" + action + ")");
        for (var name : OPTIONS) {
            if (options.containsKey(name)) {
                var flag = name.equals("iface") || name.equals("proto") ? name.substring(0, 1) : name;
                text.append(" -").append(flag).append(' ').append(option(name));
            }
        }
        return comment.isEmpty() ? text.toString() : text + " # " + comment;
    }

    /** Parses a line without its comment, or throws an {@link IllegalArgumentException} with the problem and the remedy. */
    static FirewallRule parse(int line, String text, String comment) {
        boolean enabled = !text.startsWith("|");
        var words = text.substring(enabled ? 0 : 1).strip().split("\\s+");
        var type = words[0].toLowerCase(Locale.ROOT);
        if (words.length < 2 || !Set.of("in", "out", "forward", "group").contains(type)) {
            throw new IllegalArgumentException(
                    "this is not a rule; write IN or OUT and an action, or GROUP and a name");
        }
        var options = new HashMap<String, String>();
        for (int i = 2; i < words.length; i += 2) {
            var name = switch (words[i].replaceFirst("^--", "-")) {
                case "-i" -> "iface";
                case "-p" -> "proto";
                case String flag -> flag.startsWith("-") ? flag.substring(1) : "";
            };
            if (!OPTIONS.contains(name)) {
                throw new IllegalArgumentException("unknown option " + FirewallDocument.quote(words[i])
                        + "; use -i, -source, -dest, -p, -sport, -dport, -icmp-type or -log, and no spaces in lists");
            }
            if (i + 1 == words.length || options.put(name, words[i + 1]) != null) {
                throw new IllegalArgumentException(
                        words[i] + " needs exactly one value; give the option once, with its value");
            }
        }
        if (type.equals("group")) {
            return new FirewallRule(line, enabled, type, words[1], "", options, comment);
        }
        var macro = MACRO.matcher(words[1]);
        boolean hasMacro = macro.matches();
        var action = (hasMacro ? macro.group(2) : words[1]).toUpperCase(Locale.ROOT);
        return new FirewallRule(line, enabled, type, action, hasMacro ? macro.group(1) : "", options, comment);
    }
}
