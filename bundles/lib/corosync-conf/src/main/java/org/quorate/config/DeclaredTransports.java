package org.quorate.config;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * What transport bundles declare in their manifests with {@code org.quorate.spi.transport.TransportCapability}. Immutable.
 *
 * <p>A declaration only restricts. A file that is valid with declarations therefore has the same meaning for a reader without them, such as
 * a command line tool or a node of an older release.
 */
public final class DeclaredTransports {
    /** No declarations: every transport is assumed to support everything. */
    public static final DeclaredTransports NONE = new DeclaredTransports(List.of());

    private static final String NAMESPACE = "org.quorate.transport";
    private static final Pattern CLAUSE = Pattern.compile("(?:[^,\"]++|\"(?:[^\"\\\\]++|\\\\.)*+\")++");
    private static final Pattern ATTRIBUTE =
            Pattern.compile(";\\s*([\\w.-]+)\\s*(?::[^=;]+)?=\\s*(?:\"([^\"]*)\"|([^;]*))");

    private final List<TransportDeclaration> declarations;

    private DeclaredTransports(List<TransportDeclaration> declarations) {
        this.declarations = List.copyOf(declarations);
    }

    /**
     * Returns these declarations and those of one bundle.
     *
     * @param source the bundle's name, for messages
     * @param provideCapability its {@code Provide-Capability} header, or null if it has none
     */
    public DeclaredTransports withBundle(String source, @Nullable String provideCapability) {
        if (provideCapability == null) {
            return this;
        }
        var all = new ArrayList<>(declarations);
        CLAUSE.matcher(provideCapability)
                .results()
                .map(MatchResult::group)
                .filter(clause -> clause.split(";", 2)[0].strip().equals(NAMESPACE))
                .forEach(clause -> all.add(parse(source, clause)));
        return new DeclaredTransports(all);
    }

    /**
     * Returns these declarations and those of the JARs in a directory. Ignores a directory or JAR that cannot be read: it provides no
     * transport, and the framework reports it.
     */
    public DeclaredTransports withDirectory(Path directory) {
        var all = this;
        try (var jars = Files.newDirectoryStream(directory, "*.jar")) {
            for (Path jar : jars) {
                all = all.withJar(jar);
            }
            return all;
        } catch (IOException | DirectoryIteratorException _) {
            return all;
        }
    }

    private DeclaredTransports withJar(Path file) {
        try (var jar = new ZipFile(file.toFile())) {
            var entry = jar.getEntry(JarFile.MANIFEST_NAME);
            if (entry == null) {
                return this;
            }
            // Only the main section: the digests in a signed library fill up to a megabyte.
            var main = new BufferedReader(new InputStreamReader(jar.getInputStream(entry), StandardCharsets.ISO_8859_1))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .collect(Collectors.joining("\n", "", "\n"));
            var manifest = new Manifest(new ByteArrayInputStream(main.getBytes(StandardCharsets.ISO_8859_1)));
            return withBundle(
                    file.getFileName().toString(), manifest.getMainAttributes().getValue("Provide-Capability"));
        } catch (IOException | UncheckedIOException _) {
            return this;
        }
    }

    private static TransportDeclaration parse(String source, String clause) {
        var attributes = new HashMap<String, String>();
        ATTRIBUTE
                .matcher(clause)
                .results()
                .forEach(match -> attributes.put(
                        match.group(1),
                        match.group(match.group(2) == null ? 3 : 2).strip()));
        return new TransportDeclaration(source, attributes);
    }

    List<TransportDeclaration> named(String transport) {
        return declarations.stream()
                .filter(declaration -> declaration.name().equals(transport))
                .toList();
    }
}
