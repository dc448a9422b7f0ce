package org.quorate.shell.result;

import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;
import org.quorate.spi.command.Table;

/** Text for services and where they run. */
final class HaText {
    private static final String NOTHING = "No services: ha/resources.cfg defines none\n";

    private HaText() {}

    static String status(HaStatus status) {
        var text = new StringBuilder();
        if (!status.problem().isEmpty()) {
            text.append(StatusText.printable(status.problem())).append("\n\n");
        }
        if (status.nodes().isEmpty()) {
            return text.append(NOTHING).toString();
        }
        text.append("Master: ")
                .append(status.master())
                .append("\nNodes: ")
                .append(status.nodes().stream()
                        .map(node -> node.name() + " " + word(node.state()))
                        .collect(Collectors.joining(", ")))
                .append('\n');
        if (status.services().isEmpty()) {
            return text.append(NOTHING).toString();
        }
        var alone = alone(status);
        if (!alone.isEmpty()) {
            text.append("No fencing is configured for ")
                    .append(alone)
                    .append(
                            ": its services cannot be recovered if the node fails. Add a fence device to ha/fence.cfg, or configure a watchdog (docs/guide/fencing.md)\n");
        }
        var table = new Table("Service", "State", "Node", "Requested", "Problem");
        for (var service : status.services()) {
            table.row(
                    service.id(),
                    word(service.state()),
                    service.node().isEmpty() ? "-" : service.node(),
                    word(service.requested()),
                    StatusText.printable(service.problem()));
        }
        return text.append('\n').append(table).toString();
    }

    /** Nodes that have services, and can take them with them. */
    private static String alone(HaStatus status) {
        return status.nodes().stream()
                .filter(node -> node.state() == HaNode.State.ONLINE && node.fencing() == HaNode.Fencing.NONE)
                .map(HaNode::name)
                .filter(name -> status.services().stream()
                        .anyMatch(service -> service.state() == ServiceState.STARTED
                                && service.node().equals(name)))
                .collect(Collectors.joining(", "));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
