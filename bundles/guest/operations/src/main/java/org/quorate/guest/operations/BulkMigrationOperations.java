package org.quorate.guest.operations;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.ha.HighAvailability;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.Values;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Tasks;
import org.quorate.tree.ClusterTree;

/** Checks a request to move the guests off this node, and starts its task. */
@Component
@UsageExitCode(GuestServices.USAGE)
public final class BulkMigrationOperations implements OperationProvider {
    private static final String PRIVILEGE = "VM.Migrate";
    private static final int MAX_WORKERS = 64;

    private final String self;
    private final GuestServices services;
    private final Inventory inventory;
    private final NodeDirectory nodes;
    private final ClusterTree tree;
    private final HaMoves ha;

    /** The two names under which Proxmox VE takes the number of concurrent migrations. */
    public record Workers(
            @Field(
                    value = "concurrent migrations (default: max_workers of datacenter.cfg, or 1)",
                    least = 1,
                    most = MAX_WORKERS)
            @Name("max-workers")
            Optional<Integer> count,

            @Field(value = "older name of max-workers", least = 1, most = MAX_WORKERS)
            Optional<Integer> maxworkers) {}

    /** Creates the operation. */
    @Activate
    public BulkMigrationOperations(
            @Reference NodeIdentity self,
            @Reference GuestServices services,
            @Reference Inventory inventory,
            @Reference NodeDirectory nodes,
            @Reference ClusterTree tree,
            @Reference Demands demands) {
        this.self = self.name();
        this.services = services;
        this.inventory = inventory;
        this.nodes = nodes;
        this.tree = tree;
        ha = new HaMoves(() -> demands.find(HighAvailability.class));
    }

    @Operation(
            "Move all guests of this node to another node.\nRunning VMs migrate live, and running containers restart.")
    @Route("POST /nodes/{node}/migrateall")
    @Command(value = "guest|pvenode migrateall {target}", view = "follow")
    @Allowed(Allowed.USERS)
    public String migrateAll(
            Caller caller,
            @Field("node name of the target") String target,
            @Field(value = "move only these guests; IDs separated by commas", optional = true, longest = 65_536)
                    List<String> vms,
            @Field("copy the local disks of running VMs") @Name("with-local-disks") boolean withLocalDisks,
            Workers workers)
            throws IOException {
        var guests = select(caller, Values.list(String.join(",", vms)));
        checkTarget(target);
        int count = count(workers);
        var migration = new BulkMigration(services, inventory, ha, caller, self, target, withLocalDisks);
        Tasks.Stoppable work = log -> migration.run(guests, count, log);
        return services.tasks().run("migrateall", "", caller.getName(), work);
    }

    private List<Guest> select(Caller caller, List<String> ids) {
        if (ids.isEmpty()) {
            require(caller, "/");
            return inventory.guests(new RootCaller()).stream()
                    .filter(guest -> guest.node().equals(self))
                    .toList();
        }
        if (!ids.stream().allMatch(id -> id.matches("[0-9]{1,9}"))) {
            throw OperationException.invalid("vms", "must be a list of guest IDs");
        }
        return ids.stream()
                .map(Long::valueOf)
                .distinct()
                .sorted()
                .map(id -> {
                    require(caller, "/vms/" + id);
                    return inventory
                            .guest(id)
                            .orElseThrow(() -> OperationException.invalid("vms", "guest " + id + " does not exist"));
                })
                .toList();
    }

    private static void require(Caller caller, String path) {
        if (!caller.may(PRIVILEGE, path)) {
            throw OperationException.forbidden(PRIVILEGE + " on " + path);
        }
    }

    private void checkTarget(String target) {
        var node = nodes.find(target)
                .orElseThrow(
                        () -> OperationException.invalid("target", "the cluster has no such node; see 'pvecm nodes'"));
        if (node.local()) {
            throw OperationException.invalid("target", "is this node; choose another");
        }
        if (!node.online()) {
            throw OperationException.conflict("node " + target + " is offline; start it, or choose another");
        }
    }

    private int count(Workers workers) {
        if (workers.count.isPresent() && workers.maxworkers.isPresent() && !workers.count.equals(workers.maxworkers)) {
            throw OperationException.invalid("maxworkers", "is the older name of max-workers; give only one");
        }
        var options = ClusterView.of(tree).datacenter().typedOptions();
        int configured = options.get("max_workers") instanceof Long value ? Math.clamp(value, 1, MAX_WORKERS) : 1;
        return workers.count.or(workers::maxworkers).orElse(configured);
    }

    ProgramResult follow(String result) throws InterruptedException {
        return services.follow(result);
    }
}
