package org.quorate.storage.claims;

import org.osgi.service.component.annotations.Component;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;

/** Moves the published claims of a renamed node. Until then they bind as those of an online node. */
@Component
public final class ClaimReferences implements NodeReferences {

    @Override
    public void describe(NodeRename rename, RenameChanges changes) {
        changes.move(ClaimFiles.DIRECTORY + "/" + rename.oldName(), ClaimFiles.DIRECTORY + "/" + rename.newName());
    }
}
