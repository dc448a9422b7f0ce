package org.quorate.inventory.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Lists the resources of the cluster, like {@code /cluster/resources} of the REST API. */
@Component(service = InventoryCommands.class)
@GogoCommand(
        scope = "inventory",
        function = {"list"})
public final class InventoryCommands {
    private static final Caller CALLER = new RootCaller();

    /** In the order of the REST API. */
    private static final List<String> TYPES = List.of("vm", "pool", "storage", "sdn", "node");

    private final Inventory inventory;
    private final NodeDirectory nodes;

    /** Creates the command. */
    @Activate
    public InventoryCommands(@Reference Inventory inventory, @Reference NodeDirectory nodes) {
        this.inventory = inventory;
        this.nodes = nodes;
    }

    /** Returns a table, and a list of {@link Resource} for {@code json}. */
    @Descriptor("Lists the guests, pools, storage, network zones and nodes of the cluster")
    public ProgramResult list() throws CommandFailedException {
        return listTypes(TYPES);
    }

    /** Returns the same for one type. */
    @Descriptor("Lists the resources of one type")
    public ProgramResult list(@Descriptor("vm, pool, storage, sdn or node") String type) throws CommandFailedException {
        return listTypes(List.of(type));
    }

    private ProgramResult listTypes(List<String> types) throws CommandFailedException {
        var resources = new ArrayList<Resource>();
        try {
            for (var type : types) {
                resources.addAll(resources(type).toList());
            }
        } catch (IllegalStateException e) {
            throw new CommandFailedException("inventory:list: " + e.getMessage());
        }
        var table = new Table("ID", "Node", "Status", "Name");
        for (var resource : resources) {
            table.row(
                    Table.printable(resource.id()),
                    cell(resource.node()),
                    cell(resource.status()),
                    cell(resource.name()));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), resources);
    }

    private Stream<Resource> resources(String type) throws CommandFailedException {
        return switch (type) {
            case "vm" -> inventory.guests(CALLER).stream().map(Resource::of);
            case "pool" -> inventory.pools(CALLER).stream().map(Resource::ofPool);
            case "storage" -> inventory.storages(CALLER).stream().map(Resource::of);
            case "sdn" -> inventory.zones(CALLER).stream().map(Resource::of);
            case "node" -> nodes.summaries(CALLER).stream().map(Resource::of);
            default ->
                throw new CommandFailedException("inventory:list: found \"" + Table.printable(type)
                        + "\", must be vm, pool, storage, sdn or node");
        };
    }

    private static String cell(Optional<String> value) {
        return value.map(Table::printable).orElse("-");
    }
}
