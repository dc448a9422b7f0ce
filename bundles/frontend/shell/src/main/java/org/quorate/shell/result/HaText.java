package org.quorate.shell.result;

import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;

/** Text for services and where they run. */
final class HaText {
    private static final String NOTHING = "No services: ha/resources.cfg of the tree has none\n";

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
            text.append("Nothing can fence ")
                    .append(alone)
                    .append(
                            ": what runs there stays there if the node dies. Name a device in ha/fence.cfg, or give it a watchdog (bundles/ha/manager/README.md)\n");
        }
        var table = new Table("Service", "State", "Node", "Wanted", "Problem");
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
