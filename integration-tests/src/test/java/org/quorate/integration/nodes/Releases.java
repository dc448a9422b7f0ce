package org.quorate.integration.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.integration.corosync.Command;

/** Provides earlier releases. The first use on a machine builds one from the Git history, which takes minutes. */
public final class Releases {
    private Releases() {}

    /** Returns the unpacked distribution of a release. */
    public static Path distribution(String version) {
        Requires.programs("git", "flock");
        if (Files.notExists(Path.of("../.git"))) {
            Requires.skip("building release " + version + " needs a Git clone");
        }
        return Path.of(Command.of("../cnf/release/distribution", version)
                .output()
                .lines()
                .toList()
                .getLast());
    }

    static Program program(String version) {
        return new Program(distribution(version).resolve("bin/quorate"));
    }
}
