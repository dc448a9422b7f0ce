package org.quorate.launcher;

import java.nio.file.Path;
import java.util.List;

/** Checks {@code etc/quorate.json} as a start does, without starting the node. */
public final class SettingsValidation {
    private SettingsValidation() {}

    /** Returns the lines with which a start would fail; empty if the file is valid or absent. Changes no file. */
    public static List<String> errors(Path distribution, HomeDirectories home) {
        try {
            BundleSettings.read(distribution, home, false);
            return List.of();
        } catch (StartException e) {
            return e.lines();
        }
    }
}
