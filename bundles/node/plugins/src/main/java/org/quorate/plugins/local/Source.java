package org.quorate.plugins.local;

import java.nio.file.Path;

/** Where a JAR comes from, in order of precedence. */
enum Source {
    /** A rollout. */
    CLUSTER("state/local-plugins/cluster"),
    /** {@code bundle:update NAME FILE}. */
    COMMAND("state/local-plugins/command"),
    /** The deploy directory. */
    DEPLOY("deploy"),
    /** The last healthy content of a file in the deploy directory, for when the file is overwritten with a bad one. */
    LAST_HEALTHY("state/local-plugins/deploy");

    private final String directory;

    Source(String directory) {
        this.directory = directory;
    }

    Path directory(Path home) {
        return home.resolve(directory);
    }

    /** Returns the source as {@link LocalPlugins.Installed} names it. */
    String label() {
        return this == CLUSTER ? "cluster" : "deploy";
    }
}
