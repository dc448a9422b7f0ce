package org.quorate.shell.result;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.spi.command.Table;
import org.quorate.status.NodeValues;

/** Text for what nodes tell each other. */
final class StatusText {

    private StatusText() {}

    static String nodes(List<NodeValues> nodes) {
        var table = new Table("ID", "Node", "State", "Address", "Values");
        for (NodeValues node : nodes) {
            table.row(
                    Integer.toUnsignedString(node.nodeId()),
                    node.name(),
                    node.online() ? "online" : "offline",
                    Table.printable(node.address().orElse("-")),
                    node.versions().entrySet().stream()
                            .map(value -> Table.printable(value.getKey()) + " (" + value.getValue() + ")")
                            .collect(Collectors.joining(", ")));
        }
        return table.toString();
    }
}
