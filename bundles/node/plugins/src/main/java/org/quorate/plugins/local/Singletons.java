package org.quorate.plugins.local;

import java.util.Collection;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceListener;
import org.quorate.condition.ClusterSingleton;
import org.quorate.containment.ConditionStates;

/** The state of the cluster singletons on this node. Thread safe; no method blocks. */
public final class Singletons {
    private Singletons() {}

    /**
     * Returns an empty string for a bundle without a singleton, {@code leading} once its singletons have been activated on this node, and
     * otherwise {@code standby}. A failed activation is recorded as a fault before the state becomes {@code leading}.
     */
    public static String state(Bundle bundle) {
        return switch (ConditionStates.of(bundle, ClusterSingleton.CONDITION_ID)) {
            case UNTRACKED -> "";
            case WAITING, ACTIVATING -> "standby";
            case ACTIVE -> "leading";
        };
    }

    /** Runs a non-blocking callback when a state may have changed. Returns the action that unsubscribes. */
    public static Runnable watch(BundleContext context, Runnable onChange) {
        return ConditionStates.watch(onChange);
    }

    /**
     * Keeps this node in the election while bundles restart, by tracking the condition in their place. Returns the action that ends
     * this.
     */
    static Runnable keepCandidacy(BundleContext context, Collection<Bundle> restarting) {
        if (restarting.stream().allMatch(bundle -> state(bundle).isEmpty())) {
            return () -> {};
        }
        ServiceListener listener = _ -> {};
        Services.listen(context, "(osgi.condition.id=" + ClusterSingleton.CONDITION_ID + ")", listener);
        return () -> context.removeServiceListener(listener);
    }
}
