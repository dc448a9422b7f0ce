package org.quorate.containment;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives the current thread a plugin's context class loader until it is closed, so that {@link java.util.ServiceLoader} finds the providers in
 * the plugin's bundle. Changes nothing for built-in bundles, and outside a node.
 */
public final class PluginContext implements AutoCloseable {
    private static final PluginContext UNCHANGED = new PluginContext(null, null);

    private static volatile Function<PluginOrigin, Optional<ClassLoader>> loaders = _ -> Optional.empty();

    private final @Nullable Thread thread;
    private final @Nullable ClassLoader previous;

    private PluginContext(@Nullable Thread thread, @Nullable ClassLoader previous) {
        this.thread = thread;
        this.previous = previous;
    }

    static void resolveWith(Function<PluginOrigin, Optional<ClassLoader>> resolver) {
        loaders = resolver;
    }

    /** Returns the loader for a caller that makes many calls. It keeps the plugin's classes in memory. */
    static Optional<ClassLoader> loader(PluginOrigin origin) {
        return origin.builtIn() ? Optional.empty() : loaders.apply(origin);
    }

    /** Enters the context of a plugin. Use it in a try-with-resources statement. */
    public static PluginContext enter(PluginOrigin origin) {
        return enter(loader(origin).orElse(null));
    }

    static PluginContext enter(@Nullable ClassLoader loader) {
        if (loader == null) {
            return UNCHANGED;
        }
        var thread = Thread.currentThread();
        var context = new PluginContext(thread, thread.getContextClassLoader());
        thread.setContextClassLoader(loader);
        return context;
    }

    /** Restores the previous loader, even if the plugin has set another one. */
    @Override
    public void close() {
        if (thread != null) {
            thread.setContextClassLoader(previous);
        }
    }
}
