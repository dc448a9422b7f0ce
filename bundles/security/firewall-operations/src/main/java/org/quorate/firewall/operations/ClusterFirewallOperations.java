package org.quorate.firewall.operations;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/** Reads and edits {@code cluster.fw}. */
@Component
@Placeholders({
    "ROUTE=/cluster/firewall",
    "NOUN=",
    "ID=",
    "OWNER=the cluster",
    "INDEX=" + Allowed.USERS,
    "AUDIT=Sys.Audit",
    "MODIFY=Sys.Modify",
    "PLACE=/"
})
public final class ClusterFirewallOperations extends FirewallOperations<FirewallOperations.OnlyFile>
        implements OperationProvider {
    private final RuleFile file;

    /** Creates the operations. */
    @Activate
    public ClusterFirewallOperations(@Reference ClusterTree tree, @Reference Demands demands) {
        file = new RuleFile(tree, demands, FirewallFile.CLUSTER, OptionSet.CLUSTER);
    }

    @Override
    RuleFile file(OnlyFile target) {
        return file;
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
}
