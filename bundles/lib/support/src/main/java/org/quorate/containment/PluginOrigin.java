package org.quorate.containment;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Identifies the bundle that implements an extension point.
 *
 * @param name the symbolic name of the bundle; outside a node, the name of the class
 * @param version the version of the bundle; empty outside a node
 * @param builtIn whether the distribution ships a bundle of this name. Such code may be called without a guard.
 */
public record PluginOrigin(String name, String version, boolean builtIn) {
    private static volatile Function<Class<?>, Optional<PluginOrigin>> resolver = _ -> Optional.empty();
    private static volatile Predicate<String> builtInBundles = name -> name.startsWith("org.quorate.");

    /** Sets how classes are mapped to bundles, and which symbolic names are built in. Called by the node runtime when it starts. */
    public static void resolveWith(Function<Class<?>, Optional<PluginOrigin>> bundles, Predicate<String> builtIn) {
        builtInBundles = builtIn;
        resolver = bundles;
    }

    /** Returns the origin of a bundle, for a caller that has no object of it. */
    public static PluginOrigin ofBundle(String symbolicName, String version) {
        return new PluginOrigin(symbolicName, version, builtInBundles.test(symbolicName));
    }

    /**
     * Returns the origin of an object's class, or the argument if it is an origin. Outside a node, only classes below {@code org.quorate}
     * are built in.
     */
    public static PluginOrigin of(Object plugin) {
        if (plugin instanceof PluginOrigin origin) {
            return origin;
        }
        var type = plugin.getClass();
        return resolver.apply(type)
                .orElseGet(() ->
                        new PluginOrigin(type.getName(), "", type.getName().startsWith("org.quorate.")));
    }

    @Override
    public String toString() {
        return version.isEmpty() ? name : name + " " + version;
    }
}
