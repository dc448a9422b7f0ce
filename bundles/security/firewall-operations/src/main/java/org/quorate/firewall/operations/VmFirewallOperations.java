package org.quorate.firewall.operations;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.tree.ClusterTree;

/** Reads and edits the firewall file of a VM. */
@Component
@Placeholders({"TYPE=qemu", "NOUN=vm", "GUEST=VM"})
public final class VmFirewallOperations extends GuestFirewallOperations implements OperationProvider {
    /** Creates the operations. */
    @Activate
    public VmFirewallOperations(
            @Reference ClusterTree tree,
            @Reference Demands demands,
            @Reference NodeIdentity self,
            @Reference ApiCompatibility compatibility) {
        super(GuestType.QEMU, tree, demands, self, compatibility);
    }
}
