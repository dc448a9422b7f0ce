package org.quorate.plugins.local;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;
import org.quorate.support.ProductPart;

/** Decides which bundles of a product this node runs, and how they relate to the other plugins. Thread safe. */
final class Products {
    private final Bundles bundles;
    private final BuiltIns builtIns;
    private final List<String> knownFeatures;

    Products(BundleContext context, Bundles bundles, BuiltIns builtIns) {
        this.bundles = bundles;
        this.builtIns = builtIns;
        this.knownFeatures = names(context.getProperty(NodeFeatures.KNOWN));
    }

    private static List<String> names(@Nullable String list) {
        return list == null || list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }

    static Set<String> runningFeatures() {
        return NodeLifecycle.current().features();
    }

    /** Returns whether the node has the features that a part needs. */
    static boolean isWanted(PluginJar.Part part) {
        return runningFeatures().containsAll(part.features());
    }

    /** Returns the symbolic names of the single plugins in whose place a product runs; none for another bundle. */
    static List<String> superseded(Bundle head) {
        return names(head.getHeaders("").get(ProductPart.HEADER)).stream()
                .filter(name -> !name.equals(Bundles.name(head)))
                .toList();
    }

    /** Returns the head of the product that runs a bundle of this name, other than as a library. */
    static Optional<Bundle> owner(String name, List<Bundle> installed) {
        return installed.stream()
                .filter(Bundles::isManaged)
                .filter(head -> superseded(head).contains(name))
                .findFirst();
    }

    /** Returns the parts of an installed product that are not installed. */
    static List<PluginJar.Part> absent(PluginJar product, List<Bundle> unit) {
        var present = unit.stream()
                .flatMap(bundle -> Bundles.part(bundle).stream())
                .map(ProductPart::index)
                .toList();
        return IntStream.range(0, product.parts().size())
                .filter(index -> !present.contains(index))
                .mapToObj(product.parts()::get)
                .toList();
    }

    /** Refuses a product or a single bundle that conflicts with the distribution, or with a product that stays. */
    void check(PluginJar jar, List<Bundle> leaving) throws PluginException {
        if (jar.isProduct() && (builtIns.isShipped(jar.name()) || knownFeatures.contains(jar.name()))) {
            throw new PluginException(
                    "Quorate has a bundle or feature named " + jar.name() + "; give the product another artifact id");
        }
        for (var part : jar.parts()) {
            var name = part.jar().name();
            if (builtIns.isShipped(name)
                    && (!part.library() || name.startsWith("org.quorate.") || BuiltIns.isFixed(name))) {
                throw new PluginException(
                        "it contains " + name + ", which is part of Quorate; build the archive without that bundle");
            }
            if (!knownFeatures.containsAll(part.features())) {
                throw new PluginException(
                        part + " names an unknown feature; use one of " + String.join(", ", knownFeatures));
            }
        }
        var staying = bundles.all().stream()
                .filter(bundle -> !leaving.contains(bundle))
                .toList();
        for (var name : jar.isProduct() ? jar.exclusiveParts() : List.of(jar.name())) {
            var owner = owner(name, staying);
            if (owner.isPresent()) {
                throw new PluginException(name + " is part of the product " + Bundles.describe(owner.get())
                        + "; install another version of that product instead");
            }
        }
    }
}
