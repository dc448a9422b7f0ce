package org.quorate.shell.result;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.RingStatus;
import org.quorate.spi.command.Table;

/** Text for everything that has no layout of its own to keep. */
final class ResultText {

    private static final double PERCENT = 100.0;
    private static final double NANOS_OF_MILLI = 1e6;

    private ResultText() {}

    static String ring(RingStatus status) {
        var text = new StringBuilder();
        line(text, "Ring ID:", status.ring().toString());
        line(text, "Phase:", status.phase().name().toLowerCase(Locale.ROOT));
        line(text, "Node ID:", Integer.toUnsignedString(status.localNodeId()));
        line(text, "Members:", ids(status.members(), " "));
        line(text, "Transport:", status.transport().orElse("none"));
        status.counters().forEach((name, total) -> line(text, name + ":", Long.toString(total)));
        return text.toString();
    }

    static String links(List<LinkRow> links) {
        boolean measured = links.stream().anyMatch(link -> link.quality().isPresent());
        var table = measured
                ? new Table("Link", "Node", "Address", "RTT", "Jitter", "Loss", "MTU", "State")
                : new Table("Link", "Node", "Address", "State");
        for (LinkRow link : links) {
            var cells = new ArrayList<>(
                    List.of(Integer.toString(link.link()), Integer.toUnsignedString(link.nodeId()), link.address()));
            if (measured) {
                cells.addAll(link.quality().map(ResultText::measures).orElse(List.of("-", "-", "-", "-")));
            }
            cells.add(state(link));
            table.row(cells.toArray(String[]::new));
        }
        var text = new StringBuilder(table.toString());
        links.stream()
                .flatMap(link -> link.problem().stream())
                .distinct()
                .forEach(problem -> text.append(problem).append('\n'));
        return text.toString();
    }

    private static String state(LinkRow link) {
        if (link.problem().isPresent()) {
            return "down";
        }
        boolean used = link.quality().map(LinkQuality::used).orElse(false);
        return (link.connected() ? "connected" : "disconnected") + (used ? ", used" : "");
    }

    private static List<String> measures(LinkQuality quality) {
        return List.of(
                millis(quality.roundTripNanos()),
                millis(quality.jitterNanos()),
                String.format(Locale.ROOT, "%.1f%%", PERCENT * quality.lossShare()),
                Integer.toString(quality.mtuBytes()));
    }

    private static String millis(long nanos) {
        return nanos == 0 ? "-" : String.format(Locale.ROOT, "%.3f ms", nanos / NANOS_OF_MILLI);
    }

    static String bundles(List<BundleState> bundles) {
        var table = new Table("ID", "State", "Version", "Name");
        for (BundleState bundle : bundles) {
            table.row(Long.toString(bundle.id()), bundle.state(), bundle.version(), bundle.name());
        }
        return table.toString();
    }

    static String transports(List<TransportState> transports) {
        var table = new Table("Transport", "State", "Bundle");
        for (TransportState transport : transports) {
            table.row(transport.name(), transport.inUse() ? "in use" : "available", transport.bundle());
        }
        return table.toString();
    }

    static String loggers(List<LoggerLevel> loggers) {
        var table = new Table("Level", "Logger");
        for (LoggerLevel logger : loggers) {
            table.row(
                    logger.level() + (logger.inherited() ? " (inherited)" : ""),
                    logger.logger().isEmpty() ? "(root)" : logger.logger());
        }
        return table.toString();
    }

    static String node(NodeState state) {
        return "name=" + state.name()
                + "\nalone=" + (state.alone() ? "yes" : "no")
                + "\npid=" + state.pid()
                + "\nring=" + state.ring()
                + "\nphase=" + state.phase()
                + "\nmembers=" + ids(state.members(), ",")
                + "\nquorate=" + (state.quorate() ? "yes" : "no")
                + "\ntree=" + state.tree()
                + "\nmount=" + state.mount().map(Object::toString).orElse("none")
                + "\nmounted=" + (state.mounted() ? "yes" : "no")
                + "\n";
    }

    private static String ids(List<Integer> ids, String separator) {
        return ids.stream().map(Integer::toUnsignedString).collect(Collectors.joining(separator));
    }

    private static void line(StringBuilder text, String label, String value) {
        text.append(String.format(Locale.ROOT, "%-17s %s%n", label, value));
    }
}
