package org.quorate.plugins.local.jar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.framework.Constants;
import org.quorate.input.Excerpt;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.Plugins;
import org.quorate.support.ProductPart;
import org.quorate.support.Sha256;

/** Reads a ZIP file with a {@link FeatureDescriptor} and its bundles. No path in the archive is used as a file name. */
final class ProductArchive {
    private static final long MAX_EXPANDED_BYTES = 256L << 20;
    private static final int MAX_QUOTE_CHARS = 200;
    private static final String DEFAULTS = "defaults.json";
    private static final Pattern OUTSIDE = Pattern.compile("^[/\\\\]|^[A-Za-z]:|(^|[/\\\\])\\.\\.($|[/\\\\])");

    private ProductArchive() {}

    /** Checks the size and the paths, without reading the entries. */
    static void checkDirectory(Path file, JarFile archive) throws PluginException, IOException {
        if (Files.size(file) > Plugins.MAX_JAR_BYTES
                || archive.stream().mapToDouble(JarEntry::getSize).sum() > MAX_EXPANDED_BYTES) {
            throw new PluginException(
                    "the archive is larger than " + (Plugins.MAX_JAR_BYTES >> 20) + " MiB, or expands to more than "
                            + (MAX_EXPANDED_BYTES >> 20) + " MiB; check that it is the right file");
        }
        for (var entry : Collections.list(archive.entries())) {
            if (OUTSIDE.matcher(entry.getName()).find()) {
                throw new PluginException("the path " + Excerpt.of(entry.getName(), MAX_QUOTE_CHARS)
                        + " leads outside the archive; get an intact copy from its vendor");
            }
        }
    }

    /** Extracts the bundles into the directory of the file, and checks them. */
    static PluginJar read(Path file, JarFile archive, JarChecks checks) throws PluginException, IOException {
        var feature = FeatureDescriptor.read(archive);
        var parts = new ArrayList<PluginJar.Part>();
        var identities = new HashSet<String>();
        for (var bundle : feature.bundles().entrySet()) {
            var part = part(archive, bundle.getKey(), bundle.getValue(), Path.of(file + "." + parts.size()), checks);
            if (!identities.add(
                    part.library() ? part.jar().toString() : part.jar().name())) {
                throw new PluginException(
                        "the archive contains the bundle " + part.jar().name() + " twice; remove " + bundle.getKey());
            }
            parts.add(part);
        }
        var unlisted = archive.stream()
                .map(JarEntry::getName)
                .filter(path -> path.startsWith("bundles/")
                        && path.endsWith(".jar")
                        && !feature.bundles().containsKey(path))
                .findFirst();
        if (unlisted.isPresent()) {
            throw new PluginException(Excerpt.of(unlisted.get(), MAX_QUOTE_CHARS) + " is not listed in "
                    + FeatureDescriptor.FILE + "; add it there, or remove it from the archive");
        }
        var imports = parts.stream().map(part -> part.jar().imports()).collect(Collectors.joining(","));
        var product = new PluginJar(
                file,
                feature.name(),
                feature.version(),
                Sha256.hex(file),
                imports,
                Path.of(file + ".head"),
                List.copyOf(parts));
        writeHead(product, feature);
        return product;
    }

    private static PluginJar.Part part(JarFile archive, String path, List<String> features, Path copy, JarChecks checks)
            throws PluginException {
        var entry = archive.getEntry(path);
        if (entry == null) {
            throw new PluginException("the archive lacks " + path + ", which " + FeatureDescriptor.FILE
                    + " lists; add the file, or correct its id");
        }
        try (var in = archive.getInputStream(entry)) {
            Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
            return checks.part(copy, features);
        } catch (IOException e) {
            throw new PluginException(path + " cannot be extracted (" + e + "); check the free disk space");
        } catch (PluginException e) {
            throw new PluginException(path + ": " + e.getMessage());
        }
    }

    /** The head has no code. It gives the product a name and a version in the framework, and carries the default settings. */
    private static void writeHead(PluginJar product, FeatureDescriptor feature) throws IOException {
        var manifest = new Manifest();
        var headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
        headers.putValue(Constants.BUNDLE_SYMBOLICNAME, product.name());
        headers.putValue(Constants.BUNDLE_VERSION, product.version().toString());
        headers.putValue(Constants.BUNDLE_DESCRIPTION, feature.description());
        headers.putValue(ProductPart.HEADER, String.join(",", product.exclusiveParts()));
        if (!feature.configurations().isEmpty()) {
            headers.putValue("Quorate-Defaults", DEFAULTS);
        }
        try (var out = new JarOutputStream(Files.newOutputStream(product.head()), manifest)) {
            out.putNextEntry(new JarEntry(DEFAULTS));
            out.write(feature.configurations().toString().getBytes(UTF_8));
        }
    }
}
