package org.quorate.node.runtime.feature;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.FeatureUsage;
import org.quorate.node.runtime.feature.FeatureIndex.Jar;
import org.quorate.support.ProductPart;

/** Enables and disables features of the running node. Thread safe. */
final class FeatureChanges {
    private final BundleContext context;
    private final FeatureBundles bundles;
    private final Demands demands;
    private final Runnable onChange;

    FeatureChanges(BundleContext context, Demands demands, Runnable onChange) {
        this.demands = demands;
        this.onChange = onChange;
        this.context = context;
        this.bundles = new FeatureBundles(context);
    }

    FeatureSelection selection() throws FeatureException {
        return FeatureSelection.read(path("quorate.distribution"), path("quorate.home"), context::getProperty);
    }

    /** Returns the features that were added. After a failure, none of their bundles remains. */
    synchronized Set<String> enable(List<String> names) throws FeatureException, BundleException, InterruptedException {
        var selection = selection();
        var before = FeatureBundles.running();
        var after = selection.adding(before, names);
        var jars = onlyIn(selection.index(), after, before);
        try {
            for (var bundle : bundles.install(jars)) {
                FeatureBundles.start(bundle);
            }
            var overrides = selection.overridesWith(selection.adding(Set.of(), names), true);
            // The next start must not add a feature that was omitted only because it requires one of these.
            var next = new FeatureSelection(selection.index(), selection.requested(), selection.options(), overrides);
            file().write(next.overridesWith(difference(difference(next.enabled(), selection.enabled()), after), false));
        } catch (BundleException | FeatureException e) {
            bundles.remove(bundles.installed(jars));
            throw e;
        }
        record(after);
        return difference(after, before);
    }

    /** Returns the features that were removed. Nothing changes if one of them is in use. */
    synchronized Set<String> disable(List<String> names)
            throws FeatureException, BundleException, InterruptedException {
        var selection = selection();
        var before = FeatureBundles.running();
        var after = selection.removing(before, names);
        var jars = onlyIn(selection.index(), before, after);
        jars.removeAll(selection.passiveJars());
        var leaving = new ArrayList<>(bundles.installed(jars));
        leaving.addAll(bundles.partsBeyond(after));
        for (var subsystem : Subsystem.values()) {
            if (before.contains(subsystem.feature()) && !after.contains(subsystem.feature())) {
                var reason = demands.usage(subsystem);
                if (reason.isPresent()) {
                    throw new FeatureException(subsystem.feature() + " is in use: " + reason.get());
                }
            }
        }
        for (var jar : jars) {
            for (var bundle : bundles.installed(List.of(jar))) {
                var reason = usage(bundle, leaving);
                if (reason.isPresent()) {
                    var feature =
                            jar.features().stream().filter(names::contains).findFirst();
                    throw new FeatureException(feature.orElseThrow() + " is in use: " + reason.get());
                }
            }
        }
        file().write(selection.overridesWith(Set.copyOf(names), false));
        record(after);
        bundles.remove(leaving);
        return difference(before, after);
    }

    private Optional<String> usage(Bundle bundle, List<Bundle> leaving) {
        var name = bundle.getSymbolicName();
        if (isPlugin(bundle)) {
            return Optional.of(
                    "a plugin replaces its bundle " + name + "; remove that plugin, see 'quorate plugin list'");
        }
        if (bundle.getState() == Bundle.RESOLVED && bundle.getHeaders("").get("Service-Component") != null) {
            return Optional.of(
                    "its bundle " + name + " is stopped and cannot be asked; run 'quorate bundle start " + name + "'");
        }
        var users = new ArrayList<>(bundles.wiring().getDependencyClosure(List.of(bundle)));
        for (var service : Objects.requireNonNullElse(bundle.getRegisteredServices(), new ServiceReference<?>[0])) {
            if (List.of((String[]) service.getProperty(Constants.OBJECTCLASS)).contains(FeatureUsage.class.getName())) {
                var reason = ask(service);
                if (reason.isPresent()) {
                    return reason;
                }
            }
            for (var user : Objects.requireNonNullElse(service.getUsingBundles(), new Bundle[0])) {
                // A replacement of a built-in bundle tolerates the absence of a feature, as the original does.
                if (isPlugin(user) && user.getHeaders("").get("Quorate-Feature") == null) {
                    users.add(user);
                }
            }
        }
        return users.stream()
                .filter(user -> !leaving.contains(user) && user.getState() != Bundle.UNINSTALLED)
                .findFirst()
                .map(user -> ProductPart.at(user.getLocation())
                                .map(ProductPart::product)
                                .orElse(user.getSymbolicName()) + " uses " + name
                        + "; remove that plugin, see 'quorate plugin list'");
    }

    private Optional<String> ask(ServiceReference<?> service) {
        try {
            return context.getService(service) instanceof FeatureUsage usage
                    ? usage.reason()
                    : Optional.of("its state is unknown; see the node's log");
        } finally {
            context.ungetService(service);
        }
    }

    private static boolean isPlugin(Bundle bundle) {
        return bundle.getLocation().startsWith("plugin:");
    }

    private void record(Set<String> features) {
        FeatureBundles.setRunning(features);
        onChange.run();
        demands.find(NodeFeatures.Listener.class).ifPresent(NodeFeatures.Listener::featuresChanged);
        System.getLogger(FeatureChanges.class.getName()).log(Level.INFO, "features: {0}", String.join(", ", features));
    }

    private static List<Jar> onlyIn(FeatureIndex index, Set<String> larger, Set<String> smaller) {
        var jars = new ArrayList<>(index.jarsOf(larger));
        jars.removeAll(index.jarsOf(smaller));
        return jars;
    }

    private static Set<String> difference(Set<String> larger, Set<String> smaller) {
        var names = new TreeSet<>(larger);
        names.removeAll(smaller);
        return names;
    }

    private FeatureFile file() throws FeatureException {
        return FeatureFile.in(path("quorate.home"));
    }

    private Path path(String property) throws FeatureException {
        var value = context.getProperty(property);
        if (value == null) {
            throw new FeatureException("this framework has no features; start the node with 'quorate node'");
        }
        return Path.of(value);
    }
}
