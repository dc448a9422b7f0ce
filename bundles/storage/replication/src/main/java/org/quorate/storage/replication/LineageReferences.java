package org.quorate.storage.replication;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.tree.ClusterTree;

/** Renames a node in the {@link Lineage} files. No node changes them during a rename. */
@Component
public final class LineageReferences implements NodeReferences {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public LineageReferences(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) {
        for (var file : tree.snapshot().files(ReplicaGuard.LINEAGE)) {
            changes.edit(
                    file.path(),
                    text -> rename.replaceBetween(text, "^\\h*(?:owner\\h*:\\h*|copy\\h+)", "\\h*(?::|$)"));
        }
    }
}
