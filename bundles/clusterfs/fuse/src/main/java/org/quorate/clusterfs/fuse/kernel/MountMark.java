package org.quorate.clusterfs.fuse.kernel;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The extended attribute {@code user.quorate.mount}, which {@link MountGuard} leaves on the directory beneath a mount. */
enum MountMark {
    /** No node has used the directory, or its file system has no extended attributes. */
    NONE,
    /** A node has set the immutable flag. The flag may have outlived the node, for example after a power failure. */
    GUARDED,
    /** A node has used the directory and cleared its flag. */
    RELEASED;

    private static final String ATTRIBUTE = "user:quorate.mount";

    static MountMark of(Path directory) {
        try {
            return valueOf(new String((byte[]) Files.getAttribute(directory, ATTRIBUTE), US_ASCII));
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException _) {
            return NONE;
        }
    }

    /** Writes the mark if the file system allows it. An immutable directory cannot be marked. */
    void writeTo(Path directory) {
        try {
            Files.setAttribute(directory, ATTRIBUTE, name().getBytes(US_ASCII));
        } catch (IOException | UnsupportedOperationException _) {
            // Without a mark, stray files block the mount and a leftover flag is treated as the administrator's.
        }
    }
}
