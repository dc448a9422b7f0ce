package org.quorate.ha.command;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaSection;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.Table;

/** Formats the output of {@code ha-manager} as Proxmox VE does. */
final class HaManagerText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US);

    private HaManagerText() {}

    /** Nodes write no periodic timestamps, so those that take part get the current time. A service's problem follows the parentheses. */
    static String status(HaStatus status, HaActivity activity, Set<String> withoutHa, String self, ZonedDateTime now) {
        var text = new StringBuilder(
                activity.stale() && !status.problem().startsWith(HaStatus.STALLED)
                        ? "quorum No quorum on node '" + self + "'!\n"
                        : "quorum OK\n");
        var time = TIME.format(now);
        if (!status.master().isEmpty()) {
            line(text, "master " + status.master(), activity.stale() ? "stale" : "active, " + time, "");
            text.append("fencing ")
                    .append(FencingState.of(status, activity).text())
                    .append('\n');
        }
        for (var node : status.nodes()) {
            var details = node.state() == HaNode.State.UNKNOWN && withoutHa.contains(node.name())
                    ? "online, runs without HA"
                    : node(node, status, activity, time);
            line(text, "lrm " + node.name(), activity.stale() ? "stale" : details, "");
        }
        for (var service : status.services()) {
            var move = activity.moves().get(service.id());
            var node = move != null ? move.source() : service.node().isEmpty() ? "-" : service.node();
            line(text, "service " + service.id(), node + ", " + state(service, activity), service.problem());
        }
        return text.toString();
    }

    /** Returns the problems that concern no single service, for standard error. Each line of a file gets its own line. */
    static String problems(HaStatus status, HaActivity activity) {
        return Stream.concat(
                        Stream.of(status.problem().split("; (?=ha/[a-z]+\\.cfg: line |\\S+ takes no services, )", -1)),
                        Stream.of(FencingState.of(status, activity).warning()))
                .filter(problem -> !problem.isEmpty())
                .map(problem -> "warning: " + Table.printable(problem) + "\n")
                .collect(Collectors.joining());
    }

    private static void line(StringBuilder text, String subject, String details, String problem) {
        text.append(Table.printable(subject + " (" + details + ")" + (problem.isEmpty() ? "" : ": " + problem)))
                .append('\n');
    }

    private static String node(HaNode node, HaStatus status, HaActivity activity, String time) {
        boolean busy =
                status.services().stream().anyMatch(service -> service.node().equals(node.name()));
        boolean watched = node.fencing() == HaNode.Fencing.WATCHDOG;
        boolean unusable = ("; " + status.problem()).contains("; " + node.name() + " takes no services, ");
        String watchdog;
        if (node.fencing() == HaNode.Fencing.DEVICE) {
            watchdog = "fence device";
        } else if (activity.arming() == HaActivity.Arming.DISARMED) {
            watchdog = "watchdog released";
        } else if (watched) {
            watchdog = busy ? "watchdog active" : "watchdog standby";
        } else if (unusable) {
            watchdog = "watchdog unusable";
        } else { // nodes report their watchdogs only while HA is armed
            watchdog = busy || activity.arming() == HaActivity.Arming.ARMED ? "no fencing" : "watchdog standby";
        }
        return switch (node.state()) {
            case ONLINE -> (busy ? "active, " : "idle, ") + watchdog + ", " + time;
            case MAINTENANCE -> "maintenance mode, " + watchdog + ", " + time;
            case UNKNOWN, FENCE -> "old timestamp - dead?";
        };
    }

    private static String state(HaService service, HaActivity activity) {
        var state = activity.stateOf(service);
        return switch (state) {
            case "request_start" -> "starting";
            case "request_stop" -> "stopping";
            case "stopped" -> service.requested() == RequestedState.DISABLED ? "disabled" : state;
            default -> state;
        };
    }

    /** Prints each section as a header, its indented keys and an empty line. */
    static String sections(List<HaSection> sections, Function<HaSection, String> header) {
        return sections.stream()
                .sorted(Comparator.comparing(HaSection::id))
                .map(section -> new TreeMap<>(section.values())
                        .entrySet().stream()
                                .map(value -> "\t" + Table.printable(value.getKey() + " " + value.getValue()) + "\n")
                                .collect(Collectors.joining("", Table.printable(header.apply(section)) + "\n", "\n")))
                .collect(Collectors.joining());
    }

    static String rules(List<HaSection> rules) {
        var table = new Table("enabled", "state", "rule", "type", "resources", "comment");
        for (var rule : rules) {
            var disable = rule.values().getOrDefault("disable", "0");
            boolean disabled = Values.bool(disable).orElse(true);
            var problems = String.join("; ", new TreeMap<>(rule.errors()).values());
            table.row(
                    disabled ? "0" : "1",
                    disabled ? "disabled" : problems.isEmpty() ? "in use" : Table.printable("problem: " + problems),
                    Table.printable(rule.name()),
                    Table.printable(rule.type()),
                    Table.printable(rule.values().getOrDefault("resources", "")),
                    Table.printable(rule.values().getOrDefault("comment", "")));
        }
        return rules.isEmpty() ? "" : table.toString();
    }
}
