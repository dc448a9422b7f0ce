package org.quorate.plugins.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.support.DurableFiles;

/** The bundles of the distribution, including those that are replaced at the moment. Thread safe. */
final class BuiltIns {
    /** The node cannot exchange these, nor anything that they require. */
    private static final Set<String> FIXED = Set.of(
            "org.apache.felix.framework",
            "org.apache.felix.configadmin",
            "org.apache.felix.configurator",
            "org.apache.felix.fileinstall",
            "org.apache.felix.gogo.jline",
            "org.apache.felix.gogo.runtime",
            "org.apache.felix.scr",
            "org.quorate.api",
            "org.quorate.node.runtime",
            "org.quorate.plugins",
            "org.quorate.spi",
            "org.quorate.support",
            Constants.SYSTEM_BUNDLE_SYMBOLICNAME);

    /** A built-in bundle, and the location from which it can be installed again. */
    record BuiltIn(Version version, String location) {}

    private final Bundles bundles;
    private final Path file;
    private final List<String> shipped;

    /** Name to {@code VERSION LOCATION}. Kept in the framework's cache, so that it survives a restart of this bundle. */
    private final Properties replaced = new Properties();

    /** @param shipped the symbolic names of all bundles of the distribution, including those of disabled features */
    BuiltIns(Bundles bundles, Path file, List<String> shipped) throws IOException {
        this.bundles = bundles;
        this.file = file;
        this.shipped = shipped;
        if (Files.exists(file)) {
            try (var in = Files.newInputStream(file)) {
                replaced.load(in);
            }
        }
    }

    static boolean isFixed(Bundle bundle) {
        return isFixed(Bundles.name(bundle));
    }

    static boolean isFixed(String name) {
        return FIXED.contains(name);
    }

    /** Returns whether the distribution has a bundle of this name. */
    boolean isShipped(String name) {
        return shipped.contains(name) || find(name).isPresent();
    }

    Optional<BuiltIn> find(String name) {
        return bundles.current(name)
                .filter(bundle -> !Bundles.isManaged(bundle))
                .map(bundle -> new BuiltIn(bundle.getVersion(), bundle.getLocation()))
                .or(() -> Optional.ofNullable(replaced.getProperty(name))
                        .map(entry -> entry.split(" ", 2))
                        .map(parts -> new BuiltIn(Version.parseVersion(parts[0]), parts[1])));
    }

    /** Returns the names of the built-in bundles that are replaced. */
    Set<String> replaced() {
        return replaced.stringPropertyNames();
    }

    /** Remembers a bundle that is about to be replaced, if it is built in. */
    void remember(Bundle bundle) throws IOException {
        if (!Bundles.isManaged(bundle)) {
            replaced.setProperty(Bundles.name(bundle), bundle.getVersion() + " " + bundle.getLocation());
            DurableFiles.write(file, out -> replaced.store(out, null));
        }
    }

    /** Returns whether the distribution has a bundle of this name that the node does not use. */
    boolean isUnused(String name) {
        // The launcher installs the bundles that --passive omits, but does not start them.
        boolean passive = NodeLifecycle.current().omissions().bundles().contains(name);
        return shipped.contains(name)
                && bundles.current(name)
                        .filter(bundle -> !passive || Bundles.isStarted(bundle))
                        .isEmpty()
                && !replaced.containsKey(name);
    }

    /** Forgets the bundles that run again, so that they are not installed after their feature has been disabled. */
    void forgetRestored() throws IOException {
        if (replaced.keySet()
                .removeIf(name -> bundles.current((String) name)
                        .filter(bundle -> !Bundles.isManaged(bundle))
                        .isPresent())) {
            DurableFiles.write(file, out -> replaced.store(out, null));
        }
    }
}
