package com.example.rename;

import java.io.IOException;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.tree.ClusterTree;

/** Has node names in {@code racks.cfg}. Other files in the cluster file system make it wait, refuse or fail. */
@Component
public final class RackMap implements NodeReferences {
    private final ClusterTree tree;

    @Activate
    public RackMap(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) throws IOException {
        if (tree.has("racks.fail") && tree.has("priv/plugin-state/node-rename/committed")) {
            throw new IOException("the rack database is down");
        }
        if (tree.has("racks.refuse")) {
            changes.obstacle("the rack is sealed");
        }
        changes.edit("racks.cfg", text -> rename.replaceInSections(text, "nodes"));
    }

    @Override
    public Optional<String> suspend(NodeRename rename) {
        return Optional.of("the rack is busy").filter(_ -> tree.has("racks.wait"));
    }
}
