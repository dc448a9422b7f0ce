package org.quorate.plugins.local;

import java.util.Collection;
import java.util.Set;
import org.osgi.framework.Bundle;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Namespace;

/** Keeps the resolver from creating wires that would make a bundle hard to remove. Thread safe. */
final class WiringRules implements ResolverHook {
    private final Bundles bundles;
    private volatile Set<Bundle> trial = Set.of();

    WiringRules(Bundles bundles) {
        this.bundles = bundles;
    }

    /** Sets the hidden bundles that are resolved as if they had already replaced those of the same names. */
    void onTrial(Collection<Bundle> successors) {
        trial = Set.copyOf(successors);
    }

    /** Returns whether a bundle works without a requirement. */
    static boolean isOptional(BundleRequirement requirement) {
        var resolution = requirement.getDirectives().get(Namespace.REQUIREMENT_RESOLUTION_DIRECTIVE);
        return resolution != null && !resolution.equals(Namespace.RESOLUTION_MANDATORY);
    }

    /** Returns whether a requirement may be wired to a bundle. */
    boolean allows(BundleRequirement requirement, Bundle provider) {
        var requirer = requirement.getRevision().getBundle();
        var successors = trial;
        if (provider.equals(requirer)) {
            return true;
        }
        if (successors.contains(requirer) && successors.contains(provider)) {
            return true;
        }
        if (bundles.isHidden(provider) || provider.getState() == Bundle.UNINSTALLED) {
            return false;
        }
        if (successors.contains(requirer)) {
            return successors.stream().noneMatch(successor -> isSameName(successor, provider));
        }
        if (bundles.isHidden(requirer)) {
            return false; // a fragment that is being removed would attach to its refreshed host again
        }
        // A built-in bundle that picked up a plugin would have to restart when the plugin is removed.
        return Bundles.isManaged(requirer) || !Bundles.isManaged(provider) || !isOptional(requirement);
    }

    private static boolean isSameName(Bundle one, Bundle other) {
        return Bundles.name(one).equals(Bundles.name(other));
    }

    @Override
    public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
        candidates.removeIf(
                candidate -> !allows(requirement, candidate.getRevision().getBundle()));
    }

    @Override
    public void filterResolvable(Collection<BundleRevision> candidates) {}

    @Override
    public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
        boolean hidden = bundles.isHidden(singleton.getRevision().getBundle());
        collisions.removeIf(
                other -> hidden || bundles.isHidden(other.getRevision().getBundle()));
    }

    @Override
    public void end() {}
}
