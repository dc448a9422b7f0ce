package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.ExtensionUsage;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** Lists the runtimes of the guests of all nodes, because a guest can fail over to this one. Names one guest per node and type. */
@Component
public final class GuestRuntimeUsage implements ExtensionUsage {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public GuestRuntimeUsage(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Use> uses() throws TreeException {
        var uses = new ArrayList<Use>();
        for (var node : names("nodes")) {
            for (var type : GuestType.values()) {
                var directory = type.glob().replace("/*.conf", "").replace("*", node);
                names(directory).stream()
                        .filter(name -> name.matches("[0-9]+\\.conf"))
                        .findFirst()
                        .ifPresent(name -> uses.add(new Use(
                                        GuestRuntime.class,
                                        GuestRuntime.TYPE,
                                        type.id(),
                                        directory + "/" + name + ": the guest uses the runtime " + type.id(),
                                        "install another runtime for this type")
                                .tested(runtime -> test((GuestRuntime) runtime))));
            }
        }
        return uses;
    }

    private static Optional<String> test(GuestRuntime runtime) throws GuestException, InterruptedException {
        var _ = runtime.running();
        return runtime.unavailable();
    }

    private List<String> names(String directory) throws TreeException {
        return tree.has(directory)
                ? tree.list(tree.entry(directory).inode()).stream()
                        .map(TreeEntry::name)
                        .toList()
                : List.of();
    }
}
