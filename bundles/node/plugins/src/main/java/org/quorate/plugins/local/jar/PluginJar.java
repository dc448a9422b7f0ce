package org.quorate.plugins.local.jar;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Version;

/**
 * A bundle or a product archive that has passed {@link JarChecks}.
 *
 * @param name the symbolic name or the product's name, which is also safe as a file name
 * @param sha256 the digest of the file, in lower-case hexadecimal
 * @param imports the {@code Import-Package} headers; empty if there is none
 * @param head the bundle that has this name; for a product, it is generated
 * @param parts the other bundles of a product, in start order; otherwise empty
 */
public record PluginJar(
        Path file, String name, Version version, String sha256, String imports, Path head, List<Part> parts) {
    /**
     * A bundle of a product.
     *
     * @param library whether it neither has components nor uses Quorate's API, so that a node can run several copies
     * @param features the features that a node needs in order to run it
     */
    public record Part(PluginJar jar, boolean library, List<String> features) {
        @Override
        public String toString() {
            return jar + (features.isEmpty() ? "" : " (needs the feature " + String.join(" and ", features) + ")");
        }
    }

    /** Returns whether the file is a product archive. */
    public boolean isProduct() {
        return !parts.isEmpty();
    }

    /** Returns the file, and those that were extracted from it. */
    public Stream<Path> files() {
        return Stream.concat(Stream.of(file, head), parts.stream().map(part -> part.jar.file));
    }

    /** Returns the symbolic names of the parts that must not run twice on a node. */
    public List<String> exclusiveParts() {
        return parts.stream()
                .filter(part -> !part.library)
                .map(part -> part.jar.name)
                .toList();
    }

    /** Returns whether the bundle, or one of the product's, imports a package. */
    public boolean importsPackage(String packageName) {
        return Pattern.compile("(^|[,;])\\s*" + Pattern.quote(packageName) + "\\s*($|[,;])")
                .matcher(imports)
                .find();
    }

    @Override
    public String toString() {
        return name + " " + version;
    }
}
