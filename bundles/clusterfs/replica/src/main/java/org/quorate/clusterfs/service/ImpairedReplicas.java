package org.quorate.clusterfs.service;

import java.util.Map;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.quorum.ImpairedVoters;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeProblem;

/** Reports the nodes that cannot store changes to the explanation of the quorum. */
@Component
public final class ImpairedReplicas implements ImpairedVoters {
    private final ClusterTree tree;

    /** Created by the component runtime. */
    @Activate
    public ImpairedReplicas(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public Map<Integer, String> impaired() {
        return tree.problems().stream()
                .filter(TreeProblem::blocksWrites)
                .collect(Collectors.toMap(TreeProblem::nodeId, TreeProblem::message, (first, _) -> first));
    }
}
