package org.quorate.timeseries.archive;

import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.timeseries.measurement.Kind;

/** Moves the graphs of a renamed node and of its storage. Every node has its own copy of them. */
@Component
public final class ArchiveReferences implements NodeReferences {
    private final Path directory;

    /** Called by the component runtime. */
    @Activate
    public ArchiveReferences(@Reference NodeHome home) {
        directory = home.state().resolve("rrd");
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) {
        var nodes = directory.resolve(Kind.NODE.directory());
        changes.moveLocal(nodes.resolve(rename.oldName() + ".rrd"), nodes.resolve(rename.newName() + ".rrd"));
        var storage = directory.resolve(Kind.STORAGE.directory());
        changes.moveLocal(storage.resolve(rename.oldName()), storage.resolve(rename.newName()));
    }
}
