package org.quorate.firewall.operations;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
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

/** Reads and edits {@code cluster.fw}. */
@Component
@Placeholders({
    "ROUTE=/cluster/firewall",
    "NOUN=",
    "ID=",
    "OWNER=the cluster",
    "AUDIT=Sys.Audit",
    "MODIFY=Sys.Modify",
    "PLACE=/"
})
public final class ClusterFirewallOperations extends AddressOperations<FirewallOperations.OnlyFile>
        implements OperationProvider {
    private final RuleFile file;

    /** Creates the operations. */
    @Activate
    public ClusterFirewallOperations(
            @Reference ClusterTree tree, @Reference Demands demands, @Reference ApiCompatibility compatibility) {
        super(compatibility);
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
