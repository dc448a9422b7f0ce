package org.quorate.firewall.operations;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Reads and edits the firewall file of a guest on this node. */
public abstract class GuestFirewallOperations {
    private static final String AUDIT = "VM.Audit";
    private static final String MODIFY = "VM.Config.Network";
    private static final String PLACE = "/vms/{vmid}";

    private final GuestType type;
    private final ClusterTree tree;
    private final Demands demands;
    private final String node;

    GuestFirewallOperations(GuestType type, ClusterTree tree, Demands demands, NodeIdentity self) {
        this.type = type;
        this.tree = tree;
        this.demands = demands;
        node = self.name();
    }

    /** Fails for a missing guest, because a later guest with that ID would inherit the file. */
    private RuleFile file(Vmid vmid) {
        var config = type.path(node, vmid.value());
        if (!tree.has(config)) {
            throw OperationException.notFound("Configuration file '" + config + "'");
        }
        return new RuleFile(tree, demands, FirewallFile.ofGuest(vmid.value()), OptionSet.GUEST);
    }

    @Operation("List the paths below this one.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall")
    @Allowed(value = AUDIT, path = PLACE)
    public List<IndexEntry> index(@Field("guest ID") Vmid vmid, Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("Show the firewall options that are set for a $GUEST.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall/options")
    @Command("firewall $NOUN option show {vmid}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Options options(@Field("guest ID") Vmid vmid) {
        return file(vmid).options();
    }

    @Operation("Set and remove firewall options of a $GUEST.")
    @Route("PUT /nodes/{node}/$TYPE/{vmid}/firewall/options")
    @Command("firewall $NOUN option set {vmid}")
    @Allowed(value = MODIFY, path = PLACE)
    public void setOptions(
            @Field("guest ID") Vmid vmid,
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
        file(vmid).setOptions(options.values(), update);
    }

    @Operation("List the firewall rules of a $GUEST, in their order.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall/rules")
    @Command(value = "firewall $NOUN rule list {vmid}", view = "table")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Rule> rules(@Field("guest ID") Vmid vmid) {
        return file(vmid).rules();
    }

    @Operation("Add a firewall rule for a $GUEST." + RuleFile.ADD)
    @Route("POST /nodes/{node}/$TYPE/{vmid}/firewall/rules")
    @Command(value = "firewall $NOUN rule add {vmid} {type} {action}", defaults = "enable=1")
    @Allowed(value = MODIFY, path = PLACE)
    public void add(
            @Field("guest ID") Vmid vmid,
            RuleFields rule,
            @Field("position of the new rule") @Default("0") int pos,
            DigestParameter digest)
            throws InterruptedException {
        file(vmid).add(pos, rule.values(), digest);
    }

    @Operation("Show a firewall rule of a $GUEST.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall/rules/{pos}")
    @Command("firewall $NOUN rule show {vmid} {pos}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Rule rule(@Field("guest ID") Vmid vmid, @Field("position of the rule, from 0") int pos) {
        return file(vmid).rule(pos);
    }

    @Operation("Change or move a firewall rule of a $GUEST.")
    @Route("PUT /nodes/{node}/$TYPE/{vmid}/firewall/rules/{pos}")
    @Command("firewall $NOUN rule set {vmid} {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void change(
            @Field("guest ID") Vmid vmid,
            @Field("position of the rule, from 0") int pos,
            RuleFields rule,
            @Field(value = RuleFile.MOVE, optional = true) @Nullable Integer moveto,
            UpdateParameters update)
            throws InterruptedException {
        file(vmid).change(pos, rule.values(), moveto, update);
    }

    @Operation("Remove a firewall rule of a $GUEST.")
    @Route("DELETE /nodes/{node}/$TYPE/{vmid}/firewall/rules/{pos}")
    @Command("firewall $NOUN rule remove {vmid} {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void remove(
            @Field("guest ID") Vmid vmid, @Field("position of the rule, from 0") int pos, DigestParameter digest)
            throws InterruptedException {
        file(vmid).remove(pos, digest);
    }

    @Operation("List the skipped or ineffective firewall lines of a $GUEST.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall/problems")
    @Command("firewall $NOUN problem list {vmid}")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.LineProblem> problems(@Field("guest ID") Vmid vmid) {
        return file(vmid).problems();
    }

    @Operation("List the address aliases of a $GUEST.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall/aliases")
    @Command("firewall $NOUN alias list {vmid}")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Alias> aliases(@Field("guest ID") Vmid vmid) {
        return file(vmid).aliases();
    }

    @Operation("List the IP sets of a $GUEST.")
    @Route("GET /nodes/{node}/$TYPE/{vmid}/firewall/ipset")
    @Command("firewall $NOUN ipset list {vmid}")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.IpSet> sets(@Field("guest ID") Vmid vmid) {
        return file(vmid).sets();
    }

    static ProgramResult table(List<FirewallReplies.Rule> result) {
        return FirewallReplies.table(result);
    }
}
