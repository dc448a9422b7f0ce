package org.quorate.shell.command;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.node.demand.Demands;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.shell.result.ClusterReport;
import org.quorate.shell.result.ClusterReport.ClusterInformation;
import org.quorate.shell.result.MembershipReport;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.tree.ClusterTree;

/** The reports that share their layout with {@code corosync-quorumtool}. */
@Component
public final class MembershipReports implements OperationProvider {
    private final Demands demands;

    /** Creates the operations. They need only the quorum service. */
    @Activate
    public MembershipReports(@Reference Demands demands) {
        this.demands = demands;
    }

    @Operation("Show the cluster, its votes and its members.\nThe exit code is 2 if the node is not quorate.")
    @Command("cluster|pvecm status")
    @ReadOnly
    public ClusterReport status() throws CommandFailedException {
        return new ClusterReport(
                information(),
                quorum().status(),
                ZonedDateTime.now(),
                demands.find(ClusterTree.class).map(ClusterTree::problems).orElse(List.of()),
                demands.find(QuorumAdvisor.class).flatMap(QuorumAdvisor::device));
    }

    @Operation("List the members with their votes.\nThe exit code is 2 if the node is not quorate.")
    @Command("cluster|pvecm nodes")
    @ReadOnly
    public MembershipReport nodes() throws CommandFailedException {
        return new MembershipReport(quorum().status());
    }

    private Quorum quorum() throws CommandFailedException {
        return Required.service(demands.find(Quorum.class).orElse(null), "quorum");
    }

    private Optional<ClusterInformation> information() {
        return demands.find(ActiveConfiguration.class).map(active -> {
            ClusterConfig cluster = active.cluster();
            return new ClusterInformation(
                    cluster.clusterName(),
                    cluster.configVersion(),
                    cluster.totem().transport(),
                    cluster.totem().encrypted());
        });
    }
}
