package org.quorate.guest.command;

import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.guest.Guests;
import org.quorate.guest.Migrations;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.tasks.Tasks;
import org.quorate.tree.ClusterTree;

/** Manages the containers of this node. */
@Component(service = PctCommands.class)
@GogoCommand(
        scope = "pct",
        function = {
            "list",
            "status",
            "config",
            "pending",
            "create",
            "set",
            "start",
            "stop",
            "shutdown",
            "reboot",
            "suspend",
            "resume",
            "destroy",
            "unlock",
            "migrate",
            "startall",
            "stopall",
            "attach"
        })
public final class PctCommands extends GuestCommands {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Migrations migrations;

    /** Creates the commands. */
    @Activate
    public PctCommands(
            @Reference NodeIdentity self,
            @Reference Guests guests,
            @Reference Inventory inventory,
            @Reference ClusterTree tree,
            @Reference Tasks tasks) {
        super(
                new GuestQueries(GuestType.LXC, self.name(), guests, inventory, tree),
                new Operations(tasks, Operations.SESSION_OUTPUT));
    }

    @Override
    @Nullable
    Migrations migrations() {
        return migrations;
    }
}
