package org.quorate.integration.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.nodes.Requires;

/** Supplies the packages from {@code distribution/target}, or from the directory in the property {@code quorate.debs}. */
public final class Packages {
    /** Appended to the version of the packages, which makes it higher. */
    static final String UPGRADE = "+upgrade1";

    static final String APT_REPOSITORY = "../distribution/packaging/apt-repository";

    private static final List<String> NAMES = List.of("quorate", "quorate-compat", "quorate-pve");

    private Packages() {}

    /** Creates a signed apt repository with the packages, from which {@code /opt/site/install-packages} installs. */
    public static void copyTo(Path repository) throws IOException {
        var packages = new ArrayList<Path>();
        for (var name : NAMES) {
            packages.add(newest(built(), name));
        }
        publish(repository, packages);
    }

    /** Creates a repository whose packages have the same files as those in the source, and a higher version. */
    static void repack(Path source, Path repository) throws IOException {
        var work = Files.createTempDirectory(source.getParent(), "repack");
        var packages = new ArrayList<Path>();
        for (var name : NAMES) {
            var original = newest(source, name).toString();
            var version = Command.of("dpkg-deb", "--field", original, "Version")
                    .output()
                    .strip();
            var files = work.resolve(name);
            Command.of("dpkg-deb", "--raw-extract", original, files.toString()).output();
            var control = files.resolve("DEBIAN/control");
            Files.writeString(control, Files.readString(control).replace(version, version + UPGRADE));
            Command.of("dpkg-deb", "-Znone", "--build", files.toString(), files + ".deb")
                    .output();
            packages.add(Path.of(files + ".deb"));
        }
        publish(repository, packages);
        Command.of("rm", "-r", work.toString()).output();
    }

    private static void publish(Path repository, List<Path> packages) {
        Requires.programs("apt-ftparchive", "gpg", "gpg-agent");
        var command = new ArrayList<>(List.of(APT_REPOSITORY, "--temporary-key", repository.toString()));
        packages.forEach(file -> command.add(file.toString()));
        new Command(command).output();
    }

    /** Returns the directory with the packages under test. */
    static Path built() {
        return Path.of(System.getProperty("quorate.debs", "../distribution/target"));
    }

    static Path newest(Path directory, String name) throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(name + "_.*\\.deb"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new AssertionError(
                            directory + " has no package " + name + "; build the distribution with -Psystem"));
        }
    }
}
