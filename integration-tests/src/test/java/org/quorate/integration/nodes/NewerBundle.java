package org.quorate.integration.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

/** A bundle of the distribution, with a higher number. */
public final class NewerBundle {
    public static final String VERSION = "99.0.0";

    private NewerBundle() {}

    /** Writes it there. */
    public static Path of(String symbolicName, Path newer) throws IOException {
        var system = Program.ofDistribution().path().resolveSibling("../system").normalize();
        try (var jars = Files.newDirectoryStream(system, symbolicName + "-*.jar");
                var old = new JarFile(jars.iterator().next().toFile())) {
            var manifest = old.getManifest();
            manifest.getMainAttributes().putValue("Bundle-Version", VERSION);
            try (var out = new JarOutputStream(Files.newOutputStream(newer), manifest)) {
                for (var entry : Collections.list(old.entries())) {
                    if (!entry.isDirectory() && !entry.getName().equals(JarFile.MANIFEST_NAME)) {
                        out.putNextEntry(new JarEntry(entry.getName()));
                        old.getInputStream(entry).transferTo(out);
                    }
                }
            }
        }
        return newer;
    }
}
