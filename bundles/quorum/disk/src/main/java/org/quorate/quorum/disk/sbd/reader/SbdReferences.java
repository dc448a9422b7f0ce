package org.quorate.quorum.disk.sbd.reader;

import java.io.IOException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;

/** Checks that a renamed node will have one slot. It keeps its slot, and its reader writes the new name when it next starts. */
@Component
public final class SbdReferences implements NodeReferences {
    private final SbdNode node;

    /** Called by the component runtime. */
    @Activate
    public SbdReferences(@Reference SbdNode node) {
        this.node = node;
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) {
        var path = node.device().orElse(null);
        if (path == null || node.formerNames().contains(rename.oldName())) {
            return;
        }
        try (var disk = SbdDisk.open(BlockDevice::open, path)) {
            if (node.identity().node().equals(rename.oldName())) {
                changes.note("write the new name into the slot on " + path);
            }
            disk.find(rename.newName())
                    .filter(slot -> !node.formerNames().current(slot.node()).equals(rename.oldName()))
                    .ifPresent(slot -> changes.obstacle(
                            "slot %d of %s has the name %s; if that node is gone, run 'quorate sbd release --force %1$d'"
                                    .formatted(slot.index(), path, slot.node())));
        } catch (IOException e) {
            changes.obstacle(e.getMessage() + "; see 'quorate sbd status'");
        }
    }
}
