package org.quorate.node.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.SynchronousBundleListener;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;

/** Maps classes to their bundles, and discards a bundle's faults when it starts again. */
final class BundleOrigins implements SynchronousBundleListener {
    private static final String OWN = "org.quorate.";

    private final Predicate<String> builtIn;

    /** Without a distribution, as in tests inside a framework, all of Quorate's bundles count as built in. */
    BundleOrigins(@Nullable String distribution) {
        this.builtIn = distribution == null ? name -> name.startsWith(OWN) : shipped(Path.of(distribution))::contains;
    }

    /** The file of one of Quorate's bundles is named {@code SYMBOLIC_NAME-VERSION.jar}. */
    private static Set<String> shipped(Path distribution) {
        var names = new HashSet<String>();
        try (var jars = Files.newDirectoryStream(distribution.resolve("system"), OWN + "*-*.jar")) {
            jars.forEach(jar -> names.add(jar.getFileName().toString().split("-", 2)[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }

    boolean isBuiltIn(String symbolicName) {
        return builtIn.test(symbolicName);
    }

    Optional<PluginOrigin> of(Class<?> type) {
        return Optional.ofNullable(FrameworkUtil.getBundle(type)).map(bundle -> {
            var name = String.valueOf(bundle.getSymbolicName());
            return new PluginOrigin(name, bundle.getVersion().toString(), builtIn.test(name));
        });
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        var bundle = event.getBundle();
        var name = String.valueOf(bundle.getSymbolicName());
        // Another version of the same name is uninstalled after each check and each replacement.
        boolean ownFault = PluginFaults.last(name)
                .filter(fault ->
                        fault.origin().version().equals(bundle.getVersion().toString()))
                .isPresent();
        if (event.getType() == BundleEvent.STARTING || (event.getType() == BundleEvent.UNINSTALLED && ownFault)) {
            PluginFaults.clear(name);
        }
    }
}
