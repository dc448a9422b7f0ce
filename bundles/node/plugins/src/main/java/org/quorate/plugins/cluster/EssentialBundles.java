package org.quorate.plugins.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.BundleWiring;
import org.quorate.plugin.PluginException;
import org.quorate.support.ProductPart;

/** Identifies the bundles that a rollout needs in order to finish or to roll back, and therefore cannot replace. */
final class EssentialBundles {
    private static final Set<String> ROOTS = Set.of(
            "org.quorate.plugins",
            "org.quorate.clusterfs",
            "org.quorate.clusterfs.sqlite",
            "org.quorate.group",
            "org.quorate.group.corosync",
            "org.quorate.group.local",
            "org.quorate.quorum",
            "org.quorate.config",
            "org.quorate.node.runtime");

    private EssentialBundles() {}

    /** Refuses these bundles, and those that they are wired to: replacing one of the latter restarts its importers. */
    static void refuse(BundleContext context, String name) throws PluginException {
        var essential = new HashSet<Bundle>();
        for (var bundle : context.getBundles()) {
            if (ROOTS.contains(String.valueOf(bundle.getSymbolicName()))) {
                collect(bundle, essential);
                stores(bundle).forEach(store -> collect(store, essential));
            }
        }
        if (ROOTS.contains(name)
                || essential.stream()
                        .anyMatch(bundle -> name.equals(ProductPart.at(bundle.getLocation())
                                .map(ProductPart::product)
                                .orElse(bundle.getSymbolicName())))) {
            throw new PluginException(name + " cannot be rolled out, because the rollout itself depends on this bundle;"
                    + " copy the JAR to the deploy directory of one node at a time, or upgrade with a rolling restart");
        }
    }

    /** The file system stops while the plugin with its store is replaced. */
    private static Stream<Bundle> stores(Bundle user) {
        return Stream.ofNullable(user.getServicesInUse())
                .flatMap(Stream::of)
                .filter(service -> List.of((String[]) service.getProperty(Constants.OBJECTCLASS))
                        .contains("org.quorate.spi.store.TreeStore"))
                .flatMap(service -> Stream.ofNullable(service.getBundle()));
    }

    private static void collect(Bundle bundle, Set<Bundle> found) {
        var wiring = bundle.adapt(BundleWiring.class);
        if (found.add(bundle) && wiring != null) {
            var wires = wiring.getRequiredWires(null);
            if (wires != null) {
                wires.forEach(wire -> collect(wire.getProvider().getBundle(), found));
            }
        }
    }
}
