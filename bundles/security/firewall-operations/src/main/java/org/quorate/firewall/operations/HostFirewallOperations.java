package org.quorate.firewall.operations;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/** Reads and edits the {@code host.fw} of this node. */
@Component
@Placeholders({
    "ROUTE=/nodes/{node}/firewall",
    "NOUN=host",
    "ID=",
    "OWNER=this node",
    "AUDIT=Sys.Audit",
    "MODIFY=Sys.Modify",
    "PLACE=/nodes/{node}"
})
public final class HostFirewallOperations extends FirewallOperations<FirewallOperations.OnlyFile>
        implements OperationProvider {
    private final RuleFile file;

    /** Creates the operations. */
    @Activate
    public HostFirewallOperations(
            @Reference ClusterTree tree,
            @Reference Demands demands,
            @Reference NodeIdentity self,
            @Reference ApiCompatibility compatibility) {
        super(compatibility);
        file = new RuleFile(tree, demands, FirewallFile.ofNode(self.name().split("\\.", 2)[0]), OptionSet.NODE);
    }

    @Override
    RuleFile file(OnlyFile target) {
        return file;
    }

    @Operation("Set and remove firewall options of this node.")
    @Route("PUT /nodes/{node}/firewall/options")
    @Command("firewall host option set")
    @Allowed(value = MODIFY, path = PLACE)
    public void setOptions(
            @Keys({
                        "enable: filter the traffic of this node",
                        "ndp: accept IPv6 neighbor discovery",
                        "nosmurfs: drop packets from broadcast and multicast addresses",
                        "tcpflags: drop packets with invalid TCP flags",
                        "log_level_in LEVEL: log level of the incoming policy",
                        "log_level_out LEVEL: log level of the outgoing policy"
                    })
                    OpenParameters options,
            UpdateParameters update)
            throws InterruptedException {
        file.setOptions(options.values(), update);
    }
}
