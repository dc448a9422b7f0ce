package org.quorate.storage.operations;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;
import org.quorate.storage.StorageException;
import org.quorate.storage.Storages;

/** Shows and releases the claims on volumes. */
@Component
public final class ClaimOperations implements OperationProvider {
    private final Storages storages;

    /** A claim in the JSON of {@code pvesm claims}. */
    public record Entry(
            String volid, String node, Optional<Long> vmid, String access, String operation, boolean binding) {}

    /** Creates the operations. */
    @Activate
    public ClaimOperations(@Reference Storages storages) {
        this.storages = storages;
    }

    @Operation("List the guests and operations that use volumes on shared storage, on all nodes.")
    @Command("volume|pvesm claims")
    @ReadOnly
    public ProgramResult claims() throws StorageException {
        List<Entry> entries = storages.claims().stream()
                .map(claim -> new Entry(
                        claim.volume(),
                        claim.node(),
                        claim.guest().stream().boxed().findFirst(),
                        claim.access(),
                        claim.operation(),
                        claim.binding()))
                .toList();
        var table = new Table("Volid", "Node", "VMID", "Access", "Operation", "Binding");
        for (var entry : entries) {
            table.row(
                    Table.printable(entry.volid()),
                    Table.printable(entry.node()),
                    entry.vmid().map(String::valueOf).orElse(""),
                    entry.access(),
                    Table.printable(entry.operation()),
                    entry.binding() ? "yes" : "no");
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), entries);
    }

    @Operation("Release the volume claims of an offline node. Make sure first that its machine is off.")
    @Command("volume|pvesm release {name}")
    public ProgramResult release(
            @Field("name of the node") String name,
            @Field("also if the node is online, but runs no guests") boolean force)
            throws StorageException, InterruptedException {
        int count = storages.releaseClaims(name, force);
        return ProgramResult.of(
                ProgramResult.OK,
                "Released " + count + (count == 1 ? " claim" : " claims") + " of node " + name + "\n",
                count);
    }
}
