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

/** {@code /nodes/NODE/lxc/ID/firewall}: the firewall of a container. */
@Component(service = LxcFirewallResource.class)
@JakartarsResource
@Path("nodes/{node}/lxc/{vmid}/firewall")
public final class LxcFirewallResource extends GuestFirewallResource {
    /** Creates the resource. */
    @Activate
    public LxcFirewallResource(@Reference ClusterTree tree, @Reference Demands demands, @Reference NodeIdentity self) {
        super(GuestType.LXC, tree, demands, self);
    }
}
