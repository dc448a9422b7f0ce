package org.quorate.containment;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;
import org.quorate.threads.BorrowedLoader;

/**
 * The context class loader of one revision of a plugin. It searches the bundle first, and then the system class loader. The bundle's own
 * loader would hide the providers in some modules of the JDK, and does not exist before the bundle starts.
 */
final class PluginLoader extends ClassLoader implements BorrowedLoader {
    static {
        registerAsParallelCapable();
    }

    private final Bundle bundle;
    private volatile @Nullable ClassLoader delegate;

    PluginLoader(Bundle bundle) {
        super("plugin " + bundle.getSymbolicName(), getSystemClassLoader());
        this.bundle = bundle;
        this.delegate = ownLoader(bundle);
    }

    /** Returns null while the bundle is not resolved. */
    static @Nullable ClassLoader ownLoader(Bundle bundle) {
        var wiring = bundle.adapt(BundleWiring.class);
        return wiring == null ? null : wiring.getClassLoader();
    }

    boolean belongsTo(Bundle other) {
        return bundle.equals(other);
    }

    private @Nullable ClassLoader delegate() {
        if (delegate == null) {
            delegate = ownLoader(bundle);
        }
        return delegate;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        var own = delegate();
        try {
            return own == null ? getParent().loadClass(name) : own.loadClass(name);
        } catch (ClassNotFoundException _) {
            return getParent().loadClass(name);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        var own = delegate();
        var found = own == null ? null : own.getResource(name);
        return found != null ? found : getParent().getResource(name);
    }

    /** Does not merge both sources: a provider on the class path implements another copy of an interface that the plugin embeds. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        var own = delegate();
        Enumeration<URL> found = own == null ? Collections.emptyEnumeration() : own.getResources(name);
        return found != null && found.hasMoreElements() ? found : getParent().getResources(name);
    }
}
