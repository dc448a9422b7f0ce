package org.quorate.firewall.operations;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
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

/** Reads and edits {@code cluster.fw}. */
@Component
public final class ClusterFirewallOperations implements OperationProvider {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";

    private final RuleFile file;

    /** Creates the operations. */
    @Activate
    public ClusterFirewallOperations(@Reference ClusterTree tree, @Reference Demands demands) {
        file = new RuleFile(tree, demands, FirewallFile.CLUSTER, OptionSet.CLUSTER);
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/firewall")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("Show the firewall options that are set for the cluster.")
    @Route("GET /cluster/firewall/options")
    @Command("firewall option show")
    @Allowed(AUDIT)
    public FirewallReplies.Options options() {
        return file.options();
    }

    @Operation("Set and remove firewall options of the cluster.")
    @Route("PUT /cluster/firewall/options")
    @Command("firewall option set")
    @Allowed(MODIFY)
    public void setOptions(
            @Keys({
                        "enable: turn the firewall of the cluster on",
                        "policy_in ACTION: ACCEPT, DROP or REJECT, for incoming traffic that no rule matches",
                        "policy_out ACTION: the same for outgoing traffic",
                        "log_ratelimit LIMIT: limit of log entries, such as enable=1,rate=1/second,burst=5"
                    })
                    OpenParameters options,
            UpdateParameters update)
            throws InterruptedException {
        file.setOptions(options.values(), update);
    }

    @Operation("List the firewall rules of the cluster, in their order.")
    @Route("GET /cluster/firewall/rules")
    @Command(value = "firewall rule list", view = "table")
    @Allowed(AUDIT)
    public List<FirewallReplies.Rule> rules() {
        return file.rules();
    }

    @Operation("Add a firewall rule for the cluster." + RuleFile.ADD)
    @Route("POST /cluster/firewall/rules")
    @Command(value = "firewall rule add {type} {action}", defaults = "enable=1")
    @Allowed(MODIFY)
    public void add(RuleFields rule, @Field("position of the new rule") @Default("0") int pos, DigestParameter digest)
            throws InterruptedException {
        file.add(pos, rule.values(), digest);
    }

    @Operation("Show a firewall rule of the cluster.")
    @Route("GET /cluster/firewall/rules/{pos}")
    @Command("firewall rule show {pos}")
    @Allowed(AUDIT)
    public FirewallReplies.Rule rule(@Field("position of the rule, from 0") int pos) {
        return file.rule(pos);
    }

    @Operation("Change or move a firewall rule of the cluster.")
    @Route("PUT /cluster/firewall/rules/{pos}")
    @Command("firewall rule set {pos}")
    @Allowed(MODIFY)
    public void change(
            @Field("position of the rule, from 0") int pos,
            RuleFields rule,
            @Field(value = RuleFile.MOVE, optional = true) @Nullable Integer moveto,
            UpdateParameters update)
            throws InterruptedException {
        file.change(pos, rule.values(), moveto, update);
    }

    @Operation("Remove a firewall rule of the cluster.")
    @Route("DELETE /cluster/firewall/rules/{pos}")
    @Command("firewall rule remove {pos}")
    @Allowed(MODIFY)
    public void remove(@Field("position of the rule, from 0") int pos, DigestParameter digest)
            throws InterruptedException {
        file.remove(pos, digest);
    }

    @Operation("List the skipped or ineffective firewall lines of the cluster.")
    @Route("GET /cluster/firewall/problems")
    @Command("firewall problem list")
    @Allowed(AUDIT)
    public List<FirewallReplies.LineProblem> problems() {
        return file.problems();
    }

    @Operation("List the address aliases of the cluster.")
    @Route("GET /cluster/firewall/aliases")
    @Command("firewall alias list")
    @Allowed(AUDIT)
    public List<FirewallReplies.Alias> aliases() {
        return file.aliases();
    }

    @Operation("List the IP sets of the cluster.")
    @Route("GET /cluster/firewall/ipset")
    @Command("firewall ipset list")
    @Allowed(AUDIT)
    public List<FirewallReplies.IpSet> sets() {
        return file.sets();
    }

    @Operation("List the security groups.\nThe rules of a guest can use them, so any user may read their names.")
    @Route("GET /cluster/firewall/groups")
    @Command("firewall group list")
    @Allowed(Allowed.USERS)
    public List<FirewallReplies.Group> groups() {
        return file.groups();
    }

    @Operation("List the macros, with the traffic that each matches.")
    @Route("GET /cluster/firewall/macros")
    @Command("firewall macro list")
    @Allowed(Allowed.USERS)
    public List<FirewallReplies.Macro> macros() {
        return file.firewall().get().macros().entrySet().stream()
                .map(macro -> new FirewallReplies.Macro(macro.getKey(), macro.getValue()))
                .toList();
    }

    static ProgramResult table(List<FirewallReplies.Rule> result) {
        return FirewallReplies.table(result);
    }
}
