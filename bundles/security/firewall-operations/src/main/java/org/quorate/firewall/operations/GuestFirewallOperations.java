package org.quorate.firewall.operations;

import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Reads and edits the firewall file of a guest on this node. */
@Placeholders({
    "ROUTE=/nodes/{node}/$TYPE/{vmid}/firewall",
    "ID={vmid}",
    "OWNER=a $GUEST",
    "AUDIT=VM.Audit",
    "MODIFY=VM.Config.Network",
    "PLACE=/vms/{vmid}"
})
public abstract class GuestFirewallOperations extends AddressOperations<GuestFirewallOperations.Guest> {
    private final GuestType type;
    private final ClusterTree tree;
    private final Demands demands;
    private final String node;

    /** The guest that a call names. */
    public record Guest(@Field("guest ID") Vmid vmid) {}

    GuestFirewallOperations(
            GuestType type, ClusterTree tree, Demands demands, NodeIdentity self, ApiCompatibility compatibility) {
        super(compatibility);
        this.type = type;
        this.tree = tree;
        this.demands = demands;
        node = self.name();
    }

    /** Fails for a missing guest, because a later guest with that ID would inherit the file. */
    @Override
    RuleFile file(Guest guest) {
        var config = type.path(node, guest.vmid.value());
        if (!tree.has(config)) {
            throw OperationException.notFound("Configuration file '" + config + "'");
        }
        return new RuleFile(tree, demands, FirewallFile.ofGuest(guest.vmid.value()), OptionSet.GUEST);
    }

    @Operation("Set and remove firewall options of a $GUEST.")
    @Route("PUT /nodes/{node}/$TYPE/{vmid}/firewall/options")
    @Command("firewall $NOUN option set {vmid}")
    @Allowed(value = MODIFY, path = PLACE)
    public void setOptions(
            Guest guest,
            @Keys({
                        "enable: filter the interfaces that have firewall=1",
                        "macfilter: drop frames from other MAC addresses",
                        "ipfilter: drop packets from other IP addresses",
                        "dhcp: accept DHCP",
                        "ndp: accept IPv6 neighbor discovery",
                        "radv: allow router advertisements from the guest",
                        "policy_in ACTION: ACCEPT, DROP or REJECT, for incoming traffic that no rule matches",
                        "policy_out ACTION: the same for outgoing traffic",
                        "log_level_in LEVEL: log level of the incoming policy",
                        "log_level_out LEVEL: log level of the outgoing policy"
                    })
                    OpenParameters options,
            UpdateParameters update)
            throws InterruptedException {
        file(guest).setOptions(options.values(), update);
    }
}
