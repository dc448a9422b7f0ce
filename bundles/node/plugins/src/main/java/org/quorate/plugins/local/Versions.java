package org.quorate.plugins.local;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.Version;
import org.quorate.plugins.local.jar.PluginJar;
import org.quorate.support.Sha256;

/** Keeps a version number from naming two contents, which lists, logs and rollbacks could not tell apart. A snapshot may be rebuilt. */
public final class Versions {
    private static final String BUILT_IN = "reference:";
    private static final int SHOWN_DIGITS = 12;

    private Versions() {}

    /** Returns the refusal if a new file has the version of an installed one, but another SHA-256 digest. */
    public static Optional<String> conflict(
            String version, String sha256, String installedVersion, String installedSha256) {
        return version.equals(installedVersion) && !sha256.equals(installedSha256) && !version.contains("SNAPSHOT")
                ? Optional.of("version " + version + " is already installed with other content (SHA-256 "
                        + installedSha256.substring(0, SHOWN_DIGITS) + ", not " + sha256.substring(0, SHOWN_DIGITS)
                        + "); raise the version, or use a SNAPSHOT version during development")
                : Optional.empty();
    }

    static Optional<String> conflict(PluginJar jar, Version installed, String installedSha256) {
        return conflict(jar.version().toString(), jar.sha256(), installed.toString(), installedSha256);
    }

    static Optional<String> conflict(PluginJar jar, Bundle running) {
        return running.getVersion().equals(jar.version())
                ? digest(running).flatMap(sha256 -> conflict(jar, running.getVersion(), sha256))
                : Optional.empty();
    }

    private static Optional<String> digest(Bundle bundle) {
        if (Bundles.isManaged(bundle)) {
            return Optional.of(Bundles.sha256(bundle));
        }
        try {
            return bundle.getLocation().startsWith(BUILT_IN)
                    ? Optional.of(
                            Sha256.hex(Path.of(URI.create(bundle.getLocation().substring(BUILT_IN.length())))))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // an upgrade of the distribution has removed the file
        }
    }
}
