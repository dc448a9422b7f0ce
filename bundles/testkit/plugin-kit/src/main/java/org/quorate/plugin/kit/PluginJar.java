package org.quorate.plugin.kit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarInputStream;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A bundle to deploy, read from a JAR file or packed from a directory of classes. */
final class PluginJar {
    private static final String REMEDY = "; run the goal bnd-process of bnd-maven-plugin before the tests";

    private final byte[] content;
    private final String name;
    private final String version;

    private PluginJar(byte[] content, String name, String version) {
        this.content = content;
        this.name = name;
        this.version = version;
    }

    static PluginJar read(Path source) throws IOException {
        if (!Files.exists(source)) {
            throw new IllegalArgumentException("the plugin " + source.toAbsolutePath()
                    + " does not exist; name a JAR file, or a directory such as target/classes");
        }
        if (source.toString().endsWith(".zip")) {
            throw new IllegalArgumentException(
                    source + " is not a bundle; to test a product, run 'quorate plugin install' on a node");
        }
        var content = Files.isDirectory(source) ? pack(source) : Files.readAllBytes(source);
        try (var jar = new JarInputStream(new ByteArrayInputStream(content), false)) {
            var manifest = jar.getManifest();
            var headers = (manifest == null ? new Manifest() : manifest).getMainAttributes();
            var name = headers.getValue("Bundle-SymbolicName");
            if (name == null) {
                throw new IllegalArgumentException(source + " is not a bundle: it has no Bundle-SymbolicName" + REMEDY);
            }
            var version = headers.getValue("Bundle-Version");
            return new PluginJar(content, name.split(";", -1)[0].strip(), canonical(version == null ? "0" : version));
        }
    }

    private static String canonical(String version) {
        var parts = new ArrayList<>(List.of(version.strip().split("\\.", -1)));
        while (parts.size() < 3) {
            parts.add("0");
        }
        return String.join(".", parts);
    }

    private static byte[] pack(Path directory) throws IOException {
        var manifest = directory.resolve(JarFile.MANIFEST_NAME);
        if (!Files.isRegularFile(manifest)) {
            throw new IllegalArgumentException(manifest + " does not exist" + REMEDY);
        }
        var bytes = new ByteArrayOutputStream();
        try (var jar = new JarOutputStream(bytes);
                var files = Files.walk(directory)) {
            add(jar, JarFile.MANIFEST_NAME, manifest); // readers expect the manifest first
            for (var file : files.sorted().toList()) {
                var entry = directory.relativize(file).toString();
                if (Files.isRegularFile(file) && !file.equals(manifest)) {
                    add(jar, entry, file);
                } else if (Files.isDirectory(file) && !entry.isEmpty()) {
                    jar.putNextEntry(new JarEntry(entry + "/"));
                }
            }
        }
        return bytes.toByteArray();
    }

    private static void add(JarOutputStream jar, String entry, Path file) throws IOException {
        jar.putNextEntry(new JarEntry(entry));
        Files.copy(file, jar);
    }

    String name() {
        return name;
    }

    String version() {
        return version;
    }

    /** Writes the bundle to {@code deploy/} atomically, replacing an earlier version. */
    void copyTo(Path home) throws IOException {
        var partial = Files.write(home.resolve("plugin.part"), content);
        var deploy = Files.createDirectories(home.resolve("deploy"));
        Files.move(partial, deploy.resolve(name + ".jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns whether the output of {@code bundle:list} shows this version as active, and no longer the one that it replaces. */
    boolean isActiveIn(String bundleList) {
        var rows = bundleList
                .lines()
                .map(line -> List.of(line.split("\\s+")))
                .filter(row -> row.contains(name))
                .toList();
        return !rows.isEmpty() && rows.stream().allMatch(row -> row.containsAll(List.of(version, "ACTIVE")));
    }

    @Override
    public String toString() {
        return name + " " + version;
    }
}
