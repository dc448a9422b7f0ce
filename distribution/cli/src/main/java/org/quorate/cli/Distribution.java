package org.quorate.cli;

import java.nio.file.Path;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;

/** Locates the installation. */
public final class Distribution {
    private Distribution() {}

    /** Returns the directory that contains {@code bin}, {@code lib} and {@code system}, as set by {@code bin/quorate}. */
    public static Path directory() throws StartException {
        String directory = System.getProperty("quorate.distribution");
        if (directory == null) {
            throw StartException.environment("quorate.distribution is not set; start with bin/quorate");
        }
        return Path.of(directory);
    }

    /** Reads the catalog of the shell commands. */
    public static Catalog catalog() throws StartException {
        return Catalog.read(directory());
    }
}
