package org.quorate.ha.command;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;
import org.quorate.ha.ServiceType;
import org.quorate.spi.command.Table;

/** Formats the results of the HA commands. */
final class HaText {
    private static final String NOTHING = "No services: ha/resources.cfg defines none\n";

    private HaText() {}

    static String status(HaStatus status) {
        var text = new StringBuilder();
        if (!status.problem().isEmpty()) {
            text.append(Table.printable(status.problem())).append("\n\n");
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
        var unfenced = unfenced(status);
        if (!unfenced.isEmpty()) {
            text.append("No fencing is configured for ")
                    .append(unfenced)
                    .append(
                            ": its services cannot be recovered if the node fails. Add a fence device to ha/fence.cfg, or configure a watchdog (docs/guide/fencing.md)\n");
        }
        var table = new Table("Service", "State", "Node", "Requested", "Problem");
        for (var service : status.services()) {
            table.row(
                    service.id(),
                    status.isStale() ? "stale" : word(service.state()),
                    service.node().isEmpty() ? "-" : service.node(),
                    word(service.requested()),
                    Table.printable(service.problem()));
        }
        return text.append('\n').append(table).toString();
    }

    static String types(List<ServiceType> types) {
        return types.stream().map(HaText::type).collect(Collectors.joining("\n"));
    }

    private static String type(ServiceType type) {
        var table = new Table("Option", "Required", "Default", "Description");
        for (var option : type.options()) {
            table.row(
                    Table.printable(option.name()),
                    option.required() ? "yes" : "no",
                    Table.printable(option.defaultValue().orElse("-")),
                    Table.printable(option.description()));
        }
        return Table.printable(type.name() + " (" + type.provider() + "): " + type.description()) + "\n"
                + (type.options().isEmpty() ? "" : table)
                + (type.acceptsOtherOptions() ? "Options that are not listed are passed to the runtime.\n" : "");
    }

    /** Returns the nodes that run services but cannot be fenced. */
    private static String unfenced(HaStatus status) {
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
