package org.quorate.plugins.local.jar;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.osgi.framework.Version;

/**
 * A JAR file that has passed {@link JarChecks}.
 *
 * @param name the symbolic name, which is also safe as a file name
 * @param sha256 the digest of the file, in lower-case hexadecimal
 * @param imports the {@code Import-Package} header; empty if there is none
 */
public record PluginJar(Path file, String name, Version version, String sha256, String imports) {
    /** Returns whether the bundle imports a package. */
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
