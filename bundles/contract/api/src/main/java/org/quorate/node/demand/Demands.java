package org.quorate.node.demand;

import java.util.Map;
import java.util.Optional;

/** Gives access to features without activating them in advance, as a reference would. Thread safe. */
public interface Demands {
    /** Returns whether the subsystem has been found configured since the node started. */
    boolean isConfigured(Subsystem subsystem);

    /** Returns whether a service is registered, without activating it. */
    boolean has(Class<?> type);

    /** Activates and returns the service with the highest ranking. The caller must not keep it. */
    <T> Optional<T> find(Class<T> type);

    /** Activates and returns the {@link OnDemand} service with these properties; empty while its subsystem is not configured.
     *
     * @throws IllegalStateException if the activation fails
     */
    <T> Optional<T> ifConfigured(Class<T> type, Map<String, ?> properties);

    /** Returns why this node needs the subsystem, as {@code FACT; HOW TO CHANGE IT}; empty if it does not. Works without the subsystem's bundles. */
    Optional<String> usage(Subsystem subsystem);
}
