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

/** Reads and edits the firewall file of a container. */
@Component
@Placeholders({"TYPE=lxc", "NOUN=ct", "GUEST=container"})
public final class ContainerFirewallOperations extends GuestFirewallOperations implements OperationProvider {
    /** Creates the operations. */
    @Activate
    public ContainerFirewallOperations(
            @Reference ClusterTree tree,
            @Reference Demands demands,
            @Reference NodeIdentity self,
            @Reference ApiCompatibility compatibility) {
        super(GuestType.LXC, tree, demands, self, compatibility);
    }
}
