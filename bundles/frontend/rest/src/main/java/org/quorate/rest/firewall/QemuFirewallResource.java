package org.quorate.rest.firewall;

import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.GuestType;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/qemu/ID/firewall}: the firewall of a virtual machine. */
@Component(service = QemuFirewallResource.class)
@JakartarsResource
@Path("nodes/{node}/qemu/{vmid}/firewall")
public final class QemuFirewallResource extends GuestFirewallResource {
    /** Creates the resource. */
    @Activate
    public QemuFirewallResource(@Reference ClusterTree tree, @Reference Demands demands, @Reference NodeIdentity self) {
        super(GuestType.QEMU, tree, demands, self);
    }
}
