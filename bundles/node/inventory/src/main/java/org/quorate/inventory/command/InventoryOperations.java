package org.quorate.inventory.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Lists the nodes, guests, pools, storage and zones of the cluster. */
@Component
public final class InventoryOperations implements OperationProvider {
    private static final List<String> TYPES = List.of("vm", "pool", "storage", "sdn", "node");

    private final Inventory inventory;
    private final NodeDirectory nodes;

    /** Creates the operations. */
    @Activate
    public InventoryOperations(@Reference Inventory inventory, @Reference NodeDirectory nodes) {
        this.inventory = inventory;
        this.nodes = nodes;
    }

    @Operation("List the resources that the caller may see.")
    @Route("GET /cluster/resources")
    @Allowed(Allowed.USERS)
    public List<ResourceReply> resources(
            Caller caller,
            @Field(value = "resource type to list", pattern = "vm|storage|node|sdn", rule = "vm, storage, node or sdn")
                    Optional<String> type) {
        return type.map(List::of).orElse(TYPES).stream()
                .flatMap(each -> ofType(caller, each))
                .toList();
    }

    /** Unlike the route, the command can select pools. */
    @Operation("List the guests, pools, storage, network zones and nodes of the cluster.")
    @Command("inventory list {type}")
    @ReadOnly
    public ProgramResult list(
            Caller caller,
            @Field(
                            value = "resource type to list",
                            pattern = "vm|pool|storage|sdn|node",
                            rule = "vm, pool, storage, sdn or node")
                    Optional<String> type)
            throws CommandFailedException {
        try {
            var rows = resources(caller, type).stream().map(Resource::of).toList();
            var table = new Table("ID", "Node", "Status", "Name");
            rows.forEach(row ->
                    table.row(Table.printable(row.id()), cell(row.node()), cell(row.status()), cell(row.name())));
            return ProgramResult.of(ProgramResult.OK, table.toString(), rows);
        } catch (IllegalStateException e) {
            throw new CommandFailedException("inventory:list: " + e.getMessage());
        }
    }

    private Stream<ResourceReply> ofType(Caller caller, String type) {
        return switch (type) {
            case "vm" -> inventory.guests(caller).stream().map(ResourceReply.GuestItem::of);
            case "pool" -> inventory.pools(caller).stream().map(ResourceReply.PoolItem::of);
            case "storage" -> inventory.storages(caller).stream().map(ResourceReply.StorageItem::of);
            case "sdn" -> inventory.zones(caller).stream().map(ResourceReply.ZoneItem::of);
            default ->
                nodes.summaries(caller).stream()
                        .map(summary -> ResourceReply.NodeItem.of(
                                summary, inventory.haState(summary.node().name())));
        };
    }

    private static String cell(Optional<String> value) {
        return value.map(Table::printable).orElse("-");
    }
}
