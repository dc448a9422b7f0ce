package org.quorate.firewall.operations;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Reads and edits the {@code host.fw} of this node. */
@Component
public final class HostFirewallOperations implements OperationProvider {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";
    private static final String PLACE = "/nodes/{node}";

    private final RuleFile file;

    /** Creates the operations. */
    @Activate
    public HostFirewallOperations(
            @Reference ClusterTree tree, @Reference Demands demands, @Reference NodeIdentity self) {
        file = new RuleFile(tree, demands, FirewallFile.ofNode(self.name().split("\\.", 2)[0]), OptionSet.NODE);
    }

    @Operation("List the paths below this one.")
    @Route("GET /nodes/{node}/firewall")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("Show the firewall options that are set for this node.")
    @Route("GET /nodes/{node}/firewall/options")
    @Command("firewall host option show")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Options options() {
        return file.options();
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

    @Operation("List the firewall rules of this node, in their order.")
    @Route("GET /nodes/{node}/firewall/rules")
    @Command(value = "firewall host rule list", view = "table")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Rule> rules() {
        return file.rules();
    }

    @Operation("Add a firewall rule for this node." + RuleFile.ADD)
    @Route("POST /nodes/{node}/firewall/rules")
    @Command(value = "firewall host rule add {type} {action}", defaults = "enable=1")
    @Allowed(value = MODIFY, path = PLACE)
    public void add(RuleFields rule, @Field("position of the new rule") @Default("0") int pos, DigestParameter digest)
            throws InterruptedException {
        file.add(pos, rule.values(), digest);
    }

    @Operation("Show a firewall rule of this node.")
    @Route("GET /nodes/{node}/firewall/rules/{pos}")
    @Command("firewall host rule show {pos}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Rule rule(@Field("position of the rule, from 0") int pos) {
        return file.rule(pos);
    }

    @Operation("Change or move a firewall rule of this node.")
    @Route("PUT /nodes/{node}/firewall/rules/{pos}")
    @Command("firewall host rule set {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void change(
            @Field("position of the rule, from 0") int pos,
            RuleFields rule,
            @Field(value = RuleFile.MOVE, optional = true) @Nullable Integer moveto,
            UpdateParameters update)
            throws InterruptedException {
        file.change(pos, rule.values(), moveto, update);
    }

    @Operation("Remove a firewall rule of this node.")
    @Route("DELETE /nodes/{node}/firewall/rules/{pos}")
    @Command("firewall host rule remove {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void remove(@Field("position of the rule, from 0") int pos, DigestParameter digest)
            throws InterruptedException {
        file.remove(pos, digest);
    }

    @Operation("List the skipped or ineffective firewall lines of this node.")
    @Route("GET /nodes/{node}/firewall/problems")
    @Command("firewall host problem list")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.LineProblem> problems() {
        return file.problems();
    }

    static ProgramResult table(List<FirewallReplies.Rule> result) {
        return FirewallReplies.table(result);
    }
}
