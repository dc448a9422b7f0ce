package org.quorate.gate;

import java.util.Optional;
import java.util.Set;

/** Tests a change of the settings of running plugins. A service of the plugin manager, which serializes it with updates. Thread safe. */
public interface HealthGate {
    /**
     * Applies a change, and undoes it if a function no longer works. The caller must hold no lock that a starting bundle needs.
     *
     * @param bundleIds the bundles that use the settings
     * @param apply writes the new settings to Configuration Admin
     * @param undo writes the previous ones
     * @return why the change was not kept; empty if it is active
     */
    Optional<String> reconfigure(Set<Long> bundleIds, Runnable apply, Runnable undo) throws InterruptedException;
}
