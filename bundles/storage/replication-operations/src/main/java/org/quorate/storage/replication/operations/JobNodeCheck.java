package org.quorate.storage.replication.operations;

import java.util.List;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.health.HealthCheck;
import org.quorate.tree.ClusterTree;

/** Reports jobs that name a node which is not in the cluster. That can happen without a change of the file. */
@Component(property = HealthCheck.NAME + "=replication-nodes")
public final class JobNodeCheck implements HealthCheck {
    private final NodeDirectory nodes;
    private final ConfigFiles files;

    /** Creates the check. */
    @Activate
    public JobNodeCheck(@Reference NodeDirectory nodes, @Reference ClusterTree tree) {
        this.nodes = nodes;
        files = new ConfigFiles(tree);
    }

    @Override
    public List<Finding> check() {
        var names = nodes.nodes().stream().map(ClusterNode::name).collect(Collectors.toSet());
        return files.view().replication().unknownNodes(names).stream()
                .map(problem -> Finding.ofCluster(
                        Severity.WARNING,
                        ReplicationConfig.FILE + ":" + problem.line() + ": " + problem.message(),
                        "use a name from 'pvecm nodes', or remove the job with 'pvesr delete --force'"))
                .toList();
    }
}
