package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.quorate.firewall.rules.Rule.Action;
import org.quorate.firewall.rules.Rule.LogLevel;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallRule;

/**
 * Validates the rules of a section, and expands their macros and groups.
 *
 * @param groups by their names in lower case
 */
record RuleReader(
        Context context, Names names, Map<String, List<Rule>> groups, TrafficParser traffic, Problems problems) {
    /** Where the rules are. */
    enum Context {
        HOST,
        GUEST,
        GROUP
    }

    List<Rule> read(List<FirewallRule> lines) {
        var rules = new ArrayList<Rule>();
        for (var line : lines) {
            try {
                if (line.enabled()) {
                    var expanded = line.type().equals("group") ? group(line) : rule(line);
                    rules.addAll(expanded);
                    if (context == Context.GUEST
                            && expanded.stream().anyMatch(rule -> rule.action() == Action.REJECT)) {
                        noteReject(problems, line.line());
                    }
                }
            } catch (InvalidLine e) {
                problems.skipped(line.line(), e);
            }
        }
        return rules;
    }

    static void noteReject(Problems problems, int line) {
        problems.note(line, "REJECT acts as DROP for a guest", "use DROP");
    }

    private List<Rule> group(FirewallRule line) throws InvalidLine {
        if (context == Context.GROUP) {
            throw new InvalidLine("a group cannot contain a group", "copy its rules").in("type");
        }
        if (!Set.of("iface").containsAll(line.options().keySet())) {
            throw new InvalidLine("GROUP takes only -i", "move the other options to the rules of the group").in("type");
        }
        var rules = groups.get(line.action().toLowerCase(Locale.ROOT));
        if (rules == null) {
            throw new InvalidLine(
                            "unknown group " + FirewallDocument.quote(line.action()),
                            "define it in a [group name] section of cluster.fw")
                    .in("action");
        }
        var device = device(line);
        return rules.stream().map(rule -> rule.on(device)).toList();
    }

    private List<Rule> rule(FirewallRule line) throws InvalidLine {
        if (line.type().equals("forward")) {
            throw new InvalidLine(
                            "the direction FORWARD is not supported",
                            "filter in the guests' files, or in an nftables table of your own")
                    .in("type");
        }
        var action = InvalidLine.reading("action", () -> Rule.constant(Action.class, "action", line.action()));
        var log = InvalidLine.reading(
                "log",
                () -> Rule.constant(LogLevel.class, "log level", line.options().getOrDefault("log", "nolog")));
        var device = device(line);
        var source = InvalidLine.reading("source", () -> names.resolve(line.option("source")));
        var destination = InvalidLine.reading("dest", () -> names.resolve(line.option("dest")));
        var rules = traffic.parse(line).stream()
                .map(part -> new Rule(
                        problems.place(line.line()),
                        line.type().equals("in"),
                        action,
                        device,
                        source,
                        destination,
                        part,
                        log))
                .toList();
        if (!source.ranges().isEmpty()
                && !destination.ranges().isEmpty()
                && rules.stream().allMatch(rule -> Script.versions(rule).isEmpty())) {
            throw new InvalidLine(
                            "the rule mixes IPv4 and IPv6, so it never matches", "write one rule for each version")
                    .in("source");
        }
        return rules;
    }

    private String device(FirewallRule line) throws InvalidLine {
        var name = line.option("iface");
        if (name.isEmpty()) {
            return name;
        }
        if (context == Context.GROUP) {
            throw new InvalidLine("a rule of a group cannot have -i", "put -i on the GROUP line").in("iface");
        }
        if (!name.matches(context == Context.GUEST ? "net(0|[1-9][0-9]?)" : "\\w[\\w.-]{0,14}")) {
            throw new InvalidLine(
                            "invalid interface " + FirewallDocument.quote(name),
                            "use a name such as " + (context == Context.GUEST ? "net0" : "vmbr0"))
                    .in("iface");
        }
        return name;
    }
}
