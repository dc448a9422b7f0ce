package org.quorate.containment;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.osgi.annotation.bundle.Header;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.SynchronousBundleListener;

/** Provides the loaders of {@link PluginContext} while this library runs as a bundle. Thread safe. */
@Header(name = Constants.BUNDLE_ACTIVATOR, value = "${@class}")
public final class PluginLoaders implements BundleActivator, SynchronousBundleListener {
    /** By the bundle's own loader. A revision must not reuse its predecessor's, because the JVM remembers the classes that a loader returned. */
    private final Map<ClassLoader, WeakReference<ClassLoader>> loaders = new WeakHashMap<>();

    @Override
    public void start(BundleContext context) {
        context.addBundleListener(this);
        PluginContext.resolveWith(origin -> find(context, origin).map(this::loader));
    }

    @Override
    public void stop(BundleContext context) {
        PluginContext.resolveWith(_ -> Optional.empty());
    }

    /** While a bundle is replaced with the same version, the later one is chosen. */
    private static Optional<Bundle> find(BundleContext context, PluginOrigin origin) {
        try {
            return Arrays.stream(context.getBundles())
                    .filter(bundle -> origin.name().equals(bundle.getSymbolicName())
                            && origin.version().equals(bundle.getVersion().toString()))
                    .max(Comparator.comparingLong(Bundle::getBundleId));
        } catch (IllegalStateException _) {
            return Optional.empty(); // the framework is stopping
        }
    }

    private ClassLoader loader(Bundle bundle) {
        var own = PluginLoader.ownLoader(bundle);
        if (own == null) {
            return new PluginLoader(bundle);
        }
        synchronized (loaders) {
            var cached = loaders.get(own);
            var known = cached == null ? null : cached.get();
            if (known != null) {
                return known;
            }
            var fresh = new PluginLoader(bundle);
            loaders.put(own, new WeakReference<>(fresh));
            return fresh;
        }
    }

    /** Takes an outdated loader from the platform threads that have inherited it, such as a pool that has grown during a plugin's call. */
    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() != BundleEvent.UNRESOLVED && event.getType() != BundleEvent.UNINSTALLED) {
            return;
        }
        var root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        var threads = new Thread[2 * root.activeCount()];
        int count = root.enumerate(threads);
        for (var thread : Arrays.copyOf(threads, count)) {
            if (thread.getContextClassLoader() instanceof PluginLoader loader && loader.belongsTo(event.getBundle())) {
                thread.setContextClassLoader(loader.getParent());
            }
        }
    }
}
