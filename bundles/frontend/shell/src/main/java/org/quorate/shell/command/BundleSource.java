package org.quorate.shell.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarFile;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;

/** Finds out where a bundle comes from. */
public final class BundleSource {
    private BundleSource() {}

    /** Returns whether the bundle was installed from the distribution. Without one, as in tests inside a framework, the name decides. */
    public static boolean isBuiltIn(BundleContext context, Bundle bundle) {
        var distribution = context.getProperty("quorate.distribution");
        if (distribution == null) {
            return String.valueOf(bundle.getSymbolicName()).matches("org\\.(quorate|apache\\.felix)\\..*");
        }
        return bundle.getBundleId() == 0
                || bundle.getLocation()
                        .contains(Path.of(distribution, "system").toUri().getRawPath());
    }

    /** Returns the file in the directory that contains a bundle of this symbolic name. */
    static Optional<Path> file(Path directory, String name) {
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar") && name.equals(symbolicName(file)))
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty(); // nothing is deployed from a directory that cannot be read
        }
    }

    private static String symbolicName(Path file) {
        try (var jar = new JarFile(file.toFile(), false)) {
            return Optional.ofNullable(jar.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue(Constants.BUNDLE_SYMBOLICNAME))
                    .map(header -> header.split(";", 2)[0].strip())
                    .orElse("");
        } catch (IOException _) {
            return ""; // not a bundle
        }
    }
}
