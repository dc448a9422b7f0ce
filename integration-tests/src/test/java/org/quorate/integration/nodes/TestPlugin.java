package org.quorate.integration.nodes;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.EmbeddedResource;
import aQute.bnd.osgi.Jar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Builds a plugin from test classes with bnd, which processes their OSGi annotations and computes the imports. */
public final class TestPlugin {
    /** The class path entries that bnd needs: the contracts and the annotations. */
    private static final Pattern CONTRACTS = Pattern.compile(
            "/contract/|org\\.quorate\\.(api|spi)-|org\\.osgi\\.(annotation|service)|felix\\.(framework|log|http|gogo\\.runtime)|jakarta\\.ws\\.rs");

    private final Map<String, String> headers = new HashMap<>();
    private final List<Class<?>> classes = new ArrayList<>();

    private TestPlugin() {}

    /** Describes a bundle with top-level classes and all that is nested in them. */
    public static TestPlugin of(String symbolicName, String version, Class<?>... classes) {
        var plugin = new TestPlugin()
                .header("Bundle-SymbolicName", symbolicName)
                .header("Bundle-Version", version)
                .header("Import-Package", "!org.jspecify.annotations, *");
        for (var type : classes) {
            plugin.classes.addAll(List.of(type.getNestMembers()));
        }
        return plugin;
    }

    /** Sets a manifest header or an instruction for bnd. */
    public TestPlugin header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Writes the JAR file, so that it appears at once, and returns its path. */
    public Path write(Path file) throws Exception {
        try (var builder = new Builder()) {
            builder.setProperty("-noimportjava", "true");
            headers.forEach(builder::setProperty);
            for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                if (CONTRACTS.matcher(entry).find() && new File(entry).exists()) {
                    builder.addClasspath(new File(entry));
                }
            }
            builder.setJar(content());
            var jar = builder.build();
            if (!builder.isOk()) {
                throw new IllegalArgumentException("bnd: " + builder.getErrors());
            }
            var partial = file.resolveSibling("." + file.getFileName() + ".part");
            jar.write(partial.toFile());
            return Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Jar content() throws IOException {
        var jar = new Jar("plugin");
        jar.putResource("plugin.txt", new EmbeddedResource("built by a test", 0)); // bnd refuses an empty bundle
        for (var type : classes) {
            var name = type.getName().replace('.', '/') + ".class";
            try (var in = type.getResourceAsStream("/" + name)) {
                jar.putResource(name, new EmbeddedResource(in.readAllBytes(), 0));
            }
        }
        return jar;
    }
}
