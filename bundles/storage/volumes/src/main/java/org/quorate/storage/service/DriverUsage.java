package org.quorate.storage.service;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.ExtensionUsage;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Lists the types of the enabled storages in {@code storage.cfg}. */
@Component
public final class DriverUsage implements ExtensionUsage {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public DriverUsage(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Use> uses() throws TreeException {
        return SectionFile.parse(StorageConfig.FILE, SectionSyntax.STANDARD, tree.contentOrEmpty(StorageConfig.FILE))
                .sections()
                .stream()
                .filter(storage -> !storage.isSet("disable"))
                .map(storage -> new Use(
                        StorageDriver.class,
                        StorageDriver.TYPE,
                        storage.type(),
                        StorageConfig.FILE + ": storage " + storage.name() + " uses the type " + storage.type(),
                        "disable or remove the storage"))
                .toList();
    }
}
