package org.quorate.clusterfs.replica;

import org.quorate.clusterfs.merge.EmptyCopy;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.Lineage.Standing;
import org.quorate.clusterfs.merge.Provenance.Origin;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/** Determines the {@link Origin} of this node's copy. */
record Origins(Identity identity) {
    /** Returns the recorded origin, unless the copy or the node's configuration contradicts it. Never returns {@code UNKNOWN}. */
    Origin of(Tree tree, Lineage lineage) {
        var branch = lineage.branch();
        if (EmptyCopy.is(tree) || isFromAnotherCluster(tree, lineage) || (branch != null && branch.isSeparated(tree))) {
            return Origin.OUTSIDE;
        }
        if (lineage.provenance().origin() != Origin.UNKNOWN) {
            return lineage.provenance().origin();
        }
        boolean raised = Tree.ring(tree.version()) > 0;
        boolean used = lineage.standing() != Standing.NEW;
        if (tree.find(Paths.CONFIGURATION) != null || (raised && used)) {
            return Origin.CLUSTER;
        }
        return raised || used || branch != null ? Origin.UNCONFIRMED : Origin.OUTSIDE;
    }

    /** The node may have been moved to this cluster, or its database may have been replaced with that of another one. */
    private boolean isFromAnotherCluster(Tree tree, Lineage lineage) {
        var active = identity.activeCluster();
        if (active == null) {
            return false;
        }
        var last = lineage.affiliation();
        var declared = identity.declaredIn(tree);
        return (last != null && last.cluster().isForeignTo(active, identity.nodeName()))
                || (declared != null
                        && (last == null || !last.declaredName().equals(declared.name()))
                        && declared.isForeignTo(active, identity.nodeName()));
    }

    /** Records that a copy is used in the active cluster. */
    Lineage affiliated(Lineage lineage, Tree tree) {
        var active = identity.activeCluster();
        var declared = identity.declaredIn(tree);
        return active == null
                ? lineage
                : lineage.withAffiliation(new Lineage.Affiliation(active, declared == null ? "" : declared.name()));
    }
}
