package org.quorate.node.runtime.feature;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.runtime.feature.FeatureIndex.Jar;
import org.quorate.support.ProductPart;

/** Installs, starts and removes the bundles of features. */
public record FeatureBundles(BundleContext context) {
    /** The order in which the framework starts bundles. It stops them in reverse order. */
    public static final Comparator<Bundle> BY_LEVEL = Comparator.<Bundle>comparingInt(
                    bundle -> bundle.adapt(BundleStartLevel.class).getStartLevel())
            .thenComparingLong(Bundle::getBundleId);

    /** Its activator would open a prompt on the terminal of the process. The shell uses only its classes. */
    private static final String NOT_STARTED = "org.apache.felix.gogo.jline";

    /** Records the running features. */
    public static void setRunning(Set<String> features) {
        NodeLifecycle.current().setFeatures(features);
    }

    /** Returns the running features; none in a framework without the launcher. */
    public static Set<String> running() {
        return new TreeSet<>(NodeLifecycle.current().features());
    }

    /** Installs the jars without copying them, and resolves them. Returns the bundles in the same order. */
    public List<Bundle> install(List<Jar> jars) throws BundleException {
        var bundles = new ArrayList<Bundle>();
        for (var jar : jars) {
            var bundle = context.installBundle("reference:" + jar.file().toUri());
            var level = bundle.getHeaders("").get("Quorate-StartLevel");
            if (level != null) {
                bundle.adapt(BundleStartLevel.class).setStartLevel(Integer.parseInt(level));
            }
            bundles.add(bundle);
        }
        wiring().resolveBundles(bundles);
        return bundles;
    }

    /** Starts a bundle, unless it cannot run or the plugin manager has replaced it. */
    public static void start(Bundle bundle) throws BundleException {
        var name = String.valueOf(bundle.getSymbolicName());
        if (bundle.getState() != Bundle.UNINSTALLED
                && bundle.getHeaders("").get(Constants.FRAGMENT_HOST) == null
                && !name.equals(NOT_STARTED)) {
            // Only Quorate's bundles may ask for lazy activation; some libraries declare it but must be active.
            bundle.start(name.startsWith("org.quorate.") ? Bundle.START_ACTIVATION_POLICY : 0);
        }
    }

    /** Returns the installed bundles of these jars, or their replacements. */
    List<Bundle> installed(List<Jar> jars) {
        var names = jars.stream().map(Jar::symbolicName).toList();
        return Arrays.stream(context.getBundles())
                .filter(bundle -> names.contains(String.valueOf(bundle.getSymbolicName()))
                        && ProductPart.at(bundle.getLocation()).isEmpty())
                .toList();
    }

    /** Returns the bundles of products that need more than these features. */
    List<Bundle> partsBeyond(Set<String> features) {
        return Arrays.stream(context.getBundles())
                .filter(bundle -> ProductPart.at(bundle.getLocation())
                        .filter(part -> !features.containsAll(part.features()))
                        .isPresent())
                .toList();
    }

    /** Returns the bundles that represent the installed products, by name. */
    Map<String, Bundle> products() {
        var products = new TreeMap<String, Bundle>();
        Arrays.stream(context.getBundles())
                .filter(bundle -> bundle.getHeaders("").get(ProductPart.HEADER) != null)
                .forEach(head -> products.putIfAbsent(head.getSymbolicName(), head));
        return products;
    }

    /** Stops and uninstalls the bundles, and waits until the framework has released their classes. */
    void remove(List<Bundle> bundles) throws BundleException, InterruptedException {
        for (var bundle : bundles.stream().sorted(BY_LEVEL.reversed()).toList()) {
            bundle.uninstall();
        }
        var refreshed = new CountDownLatch(1);
        wiring().refreshBundles(bundles, _ -> refreshed.countDown());
        refreshed.await();
    }

    FrameworkWiring wiring() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).adapt(FrameworkWiring.class);
    }
}
