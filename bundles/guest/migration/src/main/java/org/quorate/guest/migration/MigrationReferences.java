package org.quorate.guest.migration;

import java.io.IOException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;

/** Prevents a rename while a migration is unfinished, because its journal names the other node. */
@Component
public final class MigrationReferences implements NodeReferences {
    private final Journal journal;

    /** Called by the component runtime. */
    @Activate
    public MigrationReferences(@Reference NodeHome home) {
        journal = new Journal(home);
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) throws IOException {
        for (var token : journal.tokens()) {
            changes.obstacle("a migration of guest " + token.split("-", 2)[0]
                    + " is not finished; wait for it, or see 'quorate doctor'");
        }
    }
}
