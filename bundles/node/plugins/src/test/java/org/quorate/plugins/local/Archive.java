package org.quorate.plugins.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds product archives. */
public final class Archive {
    /** Makes a bundle more than a library. */
    static final String COMPONENTS = "Service-Component: OSGI-INF/*.xml";

    final Map<String, byte[]> entries = new LinkedHashMap<>();

    private final List<String> bundles = new ArrayList<>();
    private final Path directory;
    private final String name;
    private final String version;

    public Archive(Path directory, String name, String version) {
        this.directory = directory;
        this.name = name;
        this.version = version;
    }

    public Archive with(String bundle, String bundleVersion, String... headers) throws IOException {
        return needing("", bundle, bundleVersion, headers);
    }

    Archive needing(String features, String bundle, String bundleVersion, String... headers) throws IOException {
        var jar = EmbeddedNode.bundle(directory.resolve(".part"), bundle, bundleVersion, headers);
        entries.put("bundles/" + bundle + "-" + bundleVersion + ".jar", Files.readAllBytes(jar));
        bundles.add("{'id': 'g:%s:%s', 'org.quorate.features': '%s'}".formatted(bundle, bundleVersion, features));
        return entry("feature.json", "{'id': 'g:%s:%s', 'bundles': %s}".formatted(name, version, bundles));
    }

    /** Single quotes become double quotes. */
    Archive entry(String path, String text) {
        entries.put(path, text.replace('\'', '"').getBytes(UTF_8));
        return this;
    }

    public Path write() throws IOException {
        var file = directory.resolve(name + " " + version + ".zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return file;
    }
}
