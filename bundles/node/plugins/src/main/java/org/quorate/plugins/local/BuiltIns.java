package org.quorate.plugins.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.jar.JarFile;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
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
    private final Optional<Path> remote;

    /** Name to {@code VERSION LOCATION}. Kept in the framework's cache, so that it survives a restart of this bundle. */
    private final Properties replaced = new Properties();

    /** The {@code remote} directory has the bundles that are installed only with {@code --rest} or {@code --ssh}. */
    BuiltIns(Bundles bundles, Path file, Optional<Path> remote) throws IOException {
        this.bundles = bundles;
        this.file = file;
        this.remote = remote;
        if (Files.exists(file)) {
            try (var in = Files.newInputStream(file)) {
                replaced.load(in);
            }
        }
    }

    static boolean isFixed(Bundle bundle) {
        return FIXED.contains(Bundles.name(bundle));
    }

    Optional<BuiltIn> find(String name) {
        return bundles.current(name)
                .filter(bundle -> !Bundles.isManaged(bundle))
                .map(bundle -> new BuiltIn(bundle.getVersion(), bundle.getLocation()))
                .or(() -> Optional.ofNullable(replaced.getProperty(name))
                        .map(entry -> entry.split(" ", 2))
                        .map(parts -> new BuiltIn(Version.parseVersion(parts[0]), parts[1])));
    }

    /** Returns the names of the built-in bundles that have been replaced since the node started. */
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
    boolean isUnused(String name) throws IOException {
        if (remote.isEmpty() || bundles.current(name).isPresent() || replaced.containsKey(name)) {
            return false;
        }
        try (var files = Files.newDirectoryStream(remote.get(), "*.jar")) {
            for (var path : files) {
                try (var jar = new JarFile(path.toFile(), false)) {
                    var header = jar.getManifest().getMainAttributes().getValue(Constants.BUNDLE_SYMBOLICNAME);
                    if (header != null && header.split(";", 2)[0].strip().equals(name)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
