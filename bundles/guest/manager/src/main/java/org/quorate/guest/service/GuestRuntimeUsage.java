package org.quorate.guest.service;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.ExtensionUsage;
import org.quorate.guest.GuestException;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.tree.ClusterTree;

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
    public List<Use> uses() {
        var uses = new TreeMap<String, Use>();
        for (var guest : ClusterView.of(tree).guests().all()) {
            var type = guest.type().id();
            uses.computeIfAbsent(
                    guest.node() + " " + type,
                    _ -> new Use(
                                    GuestRuntime.class,
                                    GuestRuntime.TYPE,
                                    type,
                                    guest.file().path() + ": the guest uses the runtime " + type,
                                    "install another runtime for this type")
                            .tested(runtime -> test((GuestRuntime) runtime)));
        }
        return List.copyOf(uses.values());
    }

    private static Optional<String> test(GuestRuntime runtime) throws GuestException, InterruptedException {
        var _ = runtime.running();
        return runtime.unavailable();
    }
}
