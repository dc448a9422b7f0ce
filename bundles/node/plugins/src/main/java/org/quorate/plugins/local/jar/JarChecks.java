package org.quorate.plugins.local.jar;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.quorate.plugin.PluginException;
import org.quorate.support.Sha256;

/** Checks that a file is a complete bundle or product archive with an acceptable signature. Thread safe. */
public final class JarChecks {
    private static final Pattern NAME = Pattern.compile("[\\w-]+(\\.[\\w-]+)*");
    private static final int MAX_NAME_CHARS = 200;
    private static final long MAX_EXPANDED_BYTES = 1L << 30;

    /** The name and version of a bundle or a product. */
    public record Identity(String name, Version version, boolean product) {}

    private interface Reading<T> {
        T from(JarFile jar, Attributes headers) throws IOException, PluginException;
    }

    /** The bytes read so far, including those of nested JARs. */
    private long total;

    private JarChecks() {}

    /**
     * Reads the whole file. The bundles of a product are extracted into the same directory; the archive's signature covers them.
     *
     * @param trustStore the PEM file with the accepted signers; if empty, unsigned JARs and all signers are accepted
     * @throws PluginException with the problem and the remedy; the caller adds the name of the file
     */
    public static PluginJar read(Path file, Optional<Path> trustStore) throws PluginException {
        var checks = new JarChecks();
        return open(file, (jar, headers) -> {
            boolean product = isProduct(jar, headers);
            if (product) {
                ProductArchive.checkDirectory(file, jar);
            }
            checks.readEntries(jar);
            var signers = Signatures.signers(jar);
            var checked = product ? ProductArchive.read(file, jar, checks) : bundle(file, headers);
            if (trustStore.isPresent()) {
                TrustStore.read(trustStore.get()).check(signers);
            }
            return checked;
        });
    }

    /** Reads only the name and the version. */
    public static Identity identify(Path file) throws PluginException {
        return open(file, (jar, headers) -> {
            if (!isProduct(jar, headers)) {
                return new Identity(name(headers), version(headers), false);
            }
            var feature = FeatureDescriptor.read(jar);
            return new Identity(feature.name(), feature.version(), true);
        });
    }

    PluginJar.Part part(Path file, List<String> features) throws PluginException {
        return open(file, (jar, headers) -> {
            readEntries(jar);
            var _ = Signatures.signers(jar);
            var bundle = bundle(file, headers);
            boolean library = headers.getValue("Service-Component") == null
                    && !bundle.imports().contains("org.quorate.");
            return new PluginJar.Part(bundle, library, features);
        });
    }

    private static boolean isProduct(JarFile jar, Attributes headers) throws PluginException {
        if (headers.getValue(Constants.BUNDLE_SYMBOLICNAME) != null) {
            return false;
        }
        boolean described = jar.getEntry(FeatureDescriptor.FILE) != null;
        if (!described
                && jar.stream()
                        .map(JarEntry::getName)
                        .anyMatch(name -> name.startsWith("bundles/") || name.endsWith("/" + FeatureDescriptor.FILE))) {
            throw new PluginException("the archive has no " + FeatureDescriptor.FILE
                    + " at its top level; rebuild it with that file, and without a base directory");
        }
        return described;
    }

    private static PluginJar bundle(Path file, Attributes headers) throws PluginException, IOException {
        var imports = Objects.requireNonNullElse(headers.getValue(Constants.IMPORT_PACKAGE), "");
        return new PluginJar(file, name(headers), version(headers), Sha256.hex(file), imports, file, List.of());
    }

    private static <T> T open(Path file, Reading<T> reading) throws PluginException {
        try (var jar = new JarFile(file.toFile(), true)) {
            var manifest = jar.getManifest();
            return reading.from(jar, manifest == null ? new Attributes() : manifest.getMainAttributes());
        } catch (SecurityException e) {
            throw Signatures.tampered(String.valueOf(e.getMessage()));
        } catch (IOException | IllegalArgumentException e) {
            throw new PluginException("the file is truncated or is not a JAR or ZIP file (" + e.getMessage()
                    + "); copy the complete file again");
        }
    }

    /** Reading an entry verifies its signed digest. {@link JarFile} does not compare the checksum. */
    private void readEntries(JarFile jar) throws IOException, PluginException {
        var names = new HashSet<String>();
        var buffer = new byte[64 * 1024];

        for (var entry : Collections.list(jar.entries())) {
            if (!names.add(entry.getName()) && !entry.isDirectory()) {
                throw new PluginException("the JAR contains " + entry.getName() + " twice; rebuild it");
            }
            try (var in = new CheckedInputStream(jar.getInputStream(entry), new CRC32())) {
                for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                    if (length > 0 && entry.isDirectory()) {
                        // No signature covers it, but a class loader would find it under the name without the slash.
                        throw new PluginException(
                                "the directory entry " + entry.getName() + " has content; rebuild the JAR");
                    }
                    total += length;
                    if (total > MAX_EXPANDED_BYTES) {
                        throw new PluginException(
                                "the JAR expands to more than 1 GiB; check that it is the right file");
                    }
                }
                if (in.getChecksum().getValue() != entry.getCrc()) {
                    throw new IOException(entry.getName() + " has a wrong checksum");
                }
            }
        }
    }

    private static String name(Attributes headers) throws PluginException {
        var header = headers.getValue(Constants.BUNDLE_SYMBOLICNAME);
        if (header == null) {
            throw new PluginException(
                    "the JAR is not an OSGi bundle: its manifest has no Bundle-SymbolicName; build it with bnd");
        }
        var name = header.split(";", 2)[0].strip();
        if (!isName(name)) {
            throw new PluginException("Bundle-SymbolicName is invalid; use at most " + MAX_NAME_CHARS
                    + " letters, digits, dots, hyphens and underscores");
        }
        return name;
    }

    private static Version version(Attributes headers) throws PluginException {
        var header = headers.getValue(Constants.BUNDLE_VERSION);
        try {
            return Version.parseVersion(header);
        } catch (IllegalArgumentException _) {
            throw new PluginException(
                    "Bundle-Version " + header + " is invalid; use the form 1.2.3 or 1.2.3.qualifier");
        }
    }

    static boolean isName(String name) {
        return name.length() <= MAX_NAME_CHARS && NAME.matcher(name).matches();
    }
}
