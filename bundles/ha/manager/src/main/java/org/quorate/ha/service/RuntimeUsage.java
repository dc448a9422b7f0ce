package org.quorate.ha.service;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.ExtensionUsage;
import org.quorate.ha.HaFile;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Lists the resource runtimes of {@code ha/resources.cfg}. */
@Component
public final class RuntimeUsage implements ExtensionUsage {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public RuntimeUsage(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Use> uses() throws TreeException {
        var path = HaFile.RESOURCES.path();
        return SectionFile.parse(path, SectionSyntax.HA, tree.contentOrEmpty(path)).sections().stream()
                .map(resource -> new Use(
                        ResourceRuntime.class,
                        ResourceRuntime.TYPE,
                        resource.type(),
                        path + ": resource " + resource.id() + " uses the runtime " + resource.type(),
                        "run 'ha-manager remove " + resource.id() + "'"))
                .toList();
    }
}
