package org.quorate.node.mode;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The directories of the distribution that contain the built-in bundles. The options of a node decide which ones it loads. */
public enum BundleDirectory {
    /** Always loaded. */
    SYSTEM,
    /** Loaded with {@code --rest} or {@code --ssh}. */
    REMOTE,
    /** Loaded with {@code --metrics}. */
    METRICS,
    /** Loaded with {@code --ipc}. */
    IPC;

    /** Returns the path of this directory in a distribution. */
    public Path in(Path distribution) {
        return distribution.resolve(name().toLowerCase(Locale.ROOT));
    }

    /** Returns the paths of all these directories in a distribution, whether they exist or not. */
    public static List<Path> allIn(Path distribution) {
        return Stream.of(values()).map(directory -> directory.in(distribution)).toList();
    }
}
