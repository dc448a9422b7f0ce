package org.quorate.integration.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.quorate.integration.corosync.Command;

/** Supplies the packages from {@code distribution/target}, or from the directory in the property {@code quorate.debs}. */
public final class Packages {
    /** Appended to the version of the packages, which makes it higher. */
    static final String UPGRADE = "+upgrade1";

    private static final List<String> NAMES = List.of("quorate", "quorate-compat");

    private Packages() {}

    public static void copyTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (var name : NAMES) {
            Files.copy(newest(name), directory.resolve(name + ".deb"));
        }
    }

    /** Writes packages with the same files and a higher version. */
    static void repack(Path source, Path target) throws IOException {
        Files.createDirectories(target);
        for (var name : NAMES) {
            var original = source.resolve(name + ".deb").toString();
            var version = Command.of("dpkg-deb", "--field", original, "Version")
                    .output()
                    .strip();
            var files = target.resolve(name);
            Command.of("dpkg-deb", "--raw-extract", original, files.toString()).output();
            var control = files.resolve("DEBIAN/control");
            Files.writeString(control, Files.readString(control).replace(version, version + UPGRADE));
            Command.of("dpkg-deb", "-Znone", "--build", files.toString(), files + ".deb")
                    .output();
        }
    }

    private static Path newest(String name) throws IOException {
        var directory = Path.of(System.getProperty("quorate.debs", "../distribution/target"));
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(name + "_.*\\.deb"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new AssertionError(
                            directory + " has no package " + name + "; build the distribution with -Psystem"));
        }
    }
}
