package org.quorate.plugins.local;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.osgi.framework.Bundle;
import org.quorate.plugin.PluginException;

/** Handles the plugins that cannot wait until the node has started: replacements of built-in bundles, and stores. */
final class Boot {
    /** This bundle keeps the first store that it finds. */
    private static final String STORE_USER = "org.quorate.clusterfs";

    private final Exchange.Framework framework;
    private final Bundles bundles;
    private final BuiltIns builtIns;
    private final Reconciler reconciler;
    private final Set<String> stores = new TreeSet<>();

    /** The bundles that were installed without a health check. */
    private final Set<Bundle> unchecked = new LinkedHashSet<>();

    Boot(Exchange.Framework framework, BuiltIns builtIns, Reconciler reconciler) {
        this.framework = framework;
        this.bundles = framework.bundles();
        this.builtIns = builtIns;
        this.reconciler = reconciler;
    }

    void installReplacements() throws IOException, InterruptedException {
        var before = bundles.all();
        reconciler.beforeStart(candidate -> {
            if (builtIns.find(candidate.name()).isPresent()) {
                return bundles.current(candidate.name())
                        .filter(Bundles::isStarted)
                        .isEmpty();
            }
            return candidate.jar().importsPackage("org.quorate.spi.store") && stores.add(candidate.name());
        });
        bundles.all().stream().filter(bundle -> !before.contains(bundle)).forEach(unchecked::add);
    }

    void startInPlaceOf(Bundle builtIn) throws IOException, InterruptedException {
        var name = Bundles.name(builtIn);
        if (name.equals(STORE_USER)) {
            for (var store : stores) {
                start(store);
            }
        }
        start(name);
    }

    private void start(String name) throws IOException, InterruptedException {
        for (var bundle : bundles.unit(name)) {
            try {
                if (unchecked.contains(bundle)) {
                    start(bundle);
                }
            } catch (PluginException e) {
                reject(bundle, e);
                return;
            }
        }
    }

    private void start(Bundle bundle) throws PluginException, InterruptedException {
        var unloadable = Bundles.isStarted(bundle) ? Optional.<String>empty() : Health.unloadable(bundle);
        if (unloadable.isPresent()) {
            throw new PluginException(unloadable.get());
        }
        framework.lifecycle().start(bundle);
    }

    /** Checks the bundles that were started early, now that the services that they need exist. */
    void finish() throws IOException, InterruptedException {
        for (var bundle : List.copyOf(unchecked)) {
            try {
                if (bundle.getState() != Bundle.UNINSTALLED) {
                    start(bundle);
                    framework.health().check(bundle);
                }
            } catch (PluginException e) {
                reject(bundle, e);
            }
        }
        unchecked.clear();
    }

    private void reject(Bundle bundle, PluginException reason) throws IOException, InterruptedException {
        unchecked.remove(bundle);
        reconciler.reject(bundle, reason.getMessage() + ". Correct the problem and install it again");
        reconciler.replace(Bundles.pluginName(bundle));
    }
}
