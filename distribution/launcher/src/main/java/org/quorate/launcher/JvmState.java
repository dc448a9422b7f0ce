package org.quorate.launcher;

import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Properties;

/**
 * The JVM-wide state from before the framework started. A security provider that a bundle leaves behind can no longer load
 * its classes, and would break cryptography for all bundles after a restart of the framework.
 */
final class JvmState {
    private final Properties properties = (Properties) System.getProperties().clone();
    private final List<Provider> providers = List.of(Security.getProviders());

    /** Removes the security providers that were added since, and resets the system properties. */
    void restore() {
        System.setProperties((Properties) properties.clone());
        for (var provider : Security.getProviders()) {
            // By identity: a provider is a map, and comparing maps would use the stale provider.
            if (providers.stream().noneMatch(original -> original == provider)) {
                Security.removeProvider(provider.getName());
            }
        }
    }
}
