package org.quorate.plugins.local;

import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Namespace;

/** Keeps the resolver from creating wires that would make a bundle hard to remove. Thread safe. */
final class WiringRules implements ResolverHook {
    /** A private copy of these packages would hide the services of a product from the node. */
    private static final Pattern SHARED = Pattern.compile(
            "(org\\.osgi|org\\.apache\\.felix\\.service|jakarta\\.ws\\.rs|jakarta\\.servlet|javax\\.servlet)(\\..*)?");

    private final Bundles bundles;
    private volatile Set<Bundle> trial = Set.of();
    private volatile Set<Bundle> replaced = Set.of();

    WiringRules(Bundles bundles) {
        this.bundles = bundles;
    }

    /** Sets the hidden bundles that are resolved as if they had already replaced the old ones. */
    void onTrial(Collection<Bundle> successors, Collection<Bundle> old) {
        replaced = Set.copyOf(old);
        trial = Set.copyOf(successors);
    }

    /** Returns whether a bundle works without a requirement. */
    static boolean isOptional(BundleRequirement requirement) {
        var resolution = requirement.getDirectives().get(Namespace.REQUIREMENT_RESOLUTION_DIRECTIVE);
        return resolution != null && !resolution.equals(Namespace.RESOLUTION_MANDATORY);
    }

    /**
     * Returns whether the boundaries of products permit a wire. Only a plugin that cannot work otherwise may use a product's bundle, and
     * no fragment crosses a boundary.
     */
    static boolean isVisible(BundleRequirement requirement, Bundle provider) {
        var requirer = requirement.getRevision().getBundle();
        if (Bundles.areSiblings(requirer, provider)) {
            return true;
        }
        if (requirement.getNamespace().equals(HostNamespace.HOST_NAMESPACE)) {
            return !Bundles.isPart(requirer) && !Bundles.isPart(provider);
        }
        return !Bundles.isPart(provider) || (Bundles.isManaged(requirer) && !isOptional(requirement));
    }

    /** Returns whether a requirement may be wired to a bundle. */
    boolean allows(BundleRequirement requirement, Bundle provider) {
        var requirer = requirement.getRevision().getBundle();
        var successors = trial;
        if (provider.equals(requirer)) {
            return true;
        }
        if (!isVisible(requirement, provider)) {
            return false;
        }
        if (successors.contains(requirer) && successors.contains(provider)) {
            return true;
        }
        if (bundles.isHidden(provider) || provider.getState() == Bundle.UNINSTALLED) {
            return false;
        }
        if (successors.contains(requirer)) {
            return !replaced.contains(provider);
        }
        if (bundles.isHidden(requirer)) {
            return false; // a fragment that is being removed would attach to its refreshed host again
        }
        // A built-in bundle that picked up a plugin would have to restart when the plugin is removed.
        return Bundles.isManaged(requirer) || !Bundles.isManaged(provider) || !isOptional(requirement);
    }

    /** A bundle prefers its own product, then the node and single plugins, and then other products. Lower is better. */
    private static int rank(BundleRequirement requirement, BundleCapability candidate) {
        var provider = candidate.getRevision().getBundle();
        if (!Bundles.isPart(provider)) {
            return 1;
        }
        if (!Bundles.areSiblings(requirement.getRevision().getBundle(), provider)) {
            return 3;
        }
        return SHARED.matcher(String.valueOf(candidate.getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE)))
                        .matches()
                ? 2
                : 0;
    }

    @Override
    public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
        candidates.removeIf(
                candidate -> !allows(requirement, candidate.getRevision().getBundle()));
        int best = candidates.stream()
                .mapToInt(candidate -> rank(requirement, candidate))
                .min()
                .orElse(0);
        candidates.removeIf(candidate -> rank(requirement, candidate) > best);
    }

    @Override
    public void filterResolvable(Collection<BundleRevision> candidates) {}

    @Override
    public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
        collisions.removeIf(other -> Stream.of(singleton, other)
                .map(capability -> capability.getRevision().getBundle())
                .anyMatch(bundle -> bundles.isHidden(bundle) || Bundles.isPart(bundle)));
    }

    @Override
    public void end() {}
}
