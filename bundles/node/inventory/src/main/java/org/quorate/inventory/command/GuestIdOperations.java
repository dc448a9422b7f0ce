package org.quorate.inventory.command;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.inventory.Inventory;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Finds a free ID for a new guest. */
@Component
public final class GuestIdOperations implements OperationProvider {
    private final ConfigFiles files;
    private final Inventory inventory;

    /** Creates the operations. */
    @Activate
    public GuestIdOperations(@Reference ClusterTree tree, @Reference Inventory inventory) {
        this.files = new ConfigFiles(tree);
        this.inventory = inventory;
    }

    @Operation("Print the lowest free guest ID, or the given one if it is free.")
    @Route("GET /cluster/nextid")
    @Command("inventory next-id {vmid}")
    @Allowed(Allowed.USERS)
    public String nextId(@Field("guest ID to check for availability") Optional<Vmid> vmid) {
        var taken = inventory.guestIds();
        if (vmid.isPresent()) {
            long wanted = vmid.get().value();
            if (taken.contains(wanted)) {
                throw OperationException.invalid("vmid", "VM " + wanted + " already exists");
            }
            return Long.toString(wanted);
        }
        var options = files.view().datacenter();
        long end = options.upperGuestId();
        for (long id = options.lowerGuestId(); id < end; id++) {
            if (!taken.contains(id)) {
                return Long.toString(id);
            }
        }
        throw OperationException.conflict("there is no free VMID below " + end + "; see next-id in datacenter.cfg");
    }
}
