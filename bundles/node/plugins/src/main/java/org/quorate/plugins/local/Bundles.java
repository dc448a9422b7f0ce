package org.quorate.plugins.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.hooks.bundle.CollisionHook;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;
import org.quorate.support.ProductPart;

/** Finds, installs and classifies the bundles of the framework. Thread safe. */
final class Bundles {
    /** The location of a managed bundle is {@code plugin:SHA256:UUID}. The launcher knows the prefix too. */
    private static final String LOCATION = "plugin:";

    private static final String START_LEVEL = "Quorate-StartLevel";
    private static final int HIGHEST_LEVEL = 3;

    private final BundleContext context;

    /** Bundles on trial, and those that are being removed. Nothing else is wired to them. */
    private final Set<Bundle> hidden = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Thread installing;

    Bundles(BundleContext context) {
        this.context = context;
        context.registerService(
                CollisionHook.class,
                (_, _, collisions) -> {
                    collisions.removeIf(Bundles::isPart); // a feature may need a library of which a product has a copy

                    if (Thread.currentThread().equals(installing)) {
                        collisions.clear(); // a rebuilt JAR may have the version of the bundle that it replaces
                    }
                },
                null);
    }

    /** Returns the digest of a bundle's JAR, or an empty string if the bundle is not managed. */
    static String sha256(Bundle bundle) {
        return isManaged(bundle) ? bundle.getLocation().split(":", 3)[1] : "";
    }

    /** Returns whether a bundle was installed from one of the {@link Source}s. */
    static boolean isManaged(Bundle bundle) {
        return bundle.getLocation().startsWith(LOCATION);
    }

    static Optional<ProductPart> part(Bundle bundle) {
        return ProductPart.at(bundle.getLocation());
    }

    static boolean isPart(Bundle bundle) {
        return part(bundle).isPresent();
    }

    /** Returns whether two bundles are parts of the same installation of a product. */
    static boolean areSiblings(Bundle one, Bundle other) {
        return isPart(one)
                && part(one).map(ProductPart::head).equals(part(other).map(ProductPart::head));
    }

    /** Returns the name under which a bundle is installed and removed: that of its product, or else its own. */
    static String pluginName(Bundle bundle) {
        return part(bundle).map(ProductPart::product).orElseGet(() -> name(bundle));
    }

    static boolean isFragment(Bundle bundle) {
        return bundle.getHeaders("").get(Constants.FRAGMENT_HOST) != null;
    }

    /** Returns whether a bundle is active, or waits for lazy activation. */
    static boolean isStarted(Bundle bundle) {
        return (bundle.getState() & (Bundle.ACTIVE | Bundle.STARTING)) != 0;
    }

    static String name(Bundle bundle) {
        return String.valueOf(bundle.getSymbolicName());
    }

    static String describe(Bundle bundle) {
        return name(bundle) + " " + bundle.getVersion();
    }

    /** Returns the bundles in use. */
    List<Bundle> all() {
        return Arrays.stream(context.getBundles())
                .filter(bundle -> !isHidden(bundle))
                .toList();
    }

    /** Returns the bundle in use for a symbolic name, ignoring the parts of products. */
    Optional<Bundle> current(String name) {
        return all().stream()
                .filter(bundle -> name.equals(bundle.getSymbolicName()) && !isPart(bundle))
                .findFirst();
    }

    /** Returns the bundles in use for the name of a plugin: a single bundle, or the head of a product and then its parts. */
    List<Bundle> unit(String name) {
        return Stream.concat(
                        current(name).stream(),
                        all().stream()
                                .filter(bundle ->
                                        isPart(bundle) && pluginName(bundle).equals(name)))
                .toList();
    }

    /** Installs a JAR, or the head of a product, as a hidden bundle. */
    Bundle install(PluginJar jar) throws PluginException {
        return installFile(LOCATION + jar.sha256() + ":" + UUID.randomUUID(), jar.head());
    }

    /** Installs a part of a product as a hidden bundle. */
    Bundle install(Bundle head, PluginJar product, PluginJar.Part part) throws PluginException {
        var identity = new ProductPart(
                head.getLocation(), product.name(), product.parts().indexOf(part), part.features());
        try {
            return installFile(identity.location(), part.jar().file());
        } catch (PluginException e) {
            throw new PluginException("bundle " + part.jar() + ": " + e.getMessage());
        }
    }

    private Bundle installFile(String location, Path file) throws PluginException {
        try (var in = Files.newInputStream(file)) {
            return install(location, in);
        } catch (IOException e) {
            throw new PluginException("the JAR cannot be read (" + e + "); install it again");
        }
    }

    /** Installs a hidden bundle; without content, from its location. */
    Bundle install(String location, @Nullable InputStream content) throws PluginException {
        installing = Thread.currentThread();
        try {
            var bundle = context.installBundle(location, content);
            hide(bundle);
            var level = bundle.getHeaders("").get(START_LEVEL);
            if (level != null && level.strip().matches("[1-9]")) {
                bundle.adapt(BundleStartLevel.class)
                        .setStartLevel(Math.min(Integer.parseInt(level.strip()), HIGHEST_LEVEL));
            }
            return bundle;
        } catch (BundleException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new PluginException(
                    "the framework cannot install it (" + cause.getMessage() + "); correct the bundle's manifest");
        } finally {
            installing = null;
        }
    }

    void hide(Bundle bundle) {
        hidden.add(bundle);
    }

    void show(Bundle bundle) {
        hidden.remove(bundle);
    }

    boolean isHidden(Bundle bundle) {
        return hidden.contains(bundle);
    }
}
