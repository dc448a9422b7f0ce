package org.quorate.guest.service;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;

/** Lets a rename wait for the operations on this node's guests, which its restart would interrupt. */
@Component
public final class GuestReferences implements NodeReferences {
    private final Reservations reservations;
    private final String self;

    /** Called by the component runtime. */
    @Activate
    public GuestReferences(@Reference Reservations reservations, @Reference NodeIdentity self) {
        this.reservations = reservations;
        this.self = self.name();
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) {
        operations(rename).forEach(operation -> changes.note("wait while " + operation));
    }

    @Override
    public Optional<String> suspend(NodeRename rename) {
        return operations(rename).stream().findFirst();
    }

    private List<String> operations(NodeRename rename) {
        return self.equals(rename.oldName()) ? reservations.describe() : List.of();
    }
}
