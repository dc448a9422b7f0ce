package org.quorate.clusterfs.merge;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;

/**
 * What is at a path: nothing, a directory or a file.
 *
 * @param data the bytes of a file, otherwise empty; must not be modified
 */
public record Content(Fingerprint fingerprint, byte[] data) {
    static final Content ABSENT = new Content(Fingerprint.ABSENT, new byte[0]);
    static final Content DIRECTORY = new Content(Fingerprint.DIRECTORY, new byte[0]);

    /** Returns the content of an entry; null stands for a path that does not exist. */
    public static Content of(@Nullable Entry entry) {
        return entry == null ? ABSENT : new Content(Fingerprint.of(entry), entry.content());
    }

    static Content file(byte[] data) {
        return new Content(Fingerprint.ofFile(data), data);
    }

    boolean exists() {
        return !fingerprint.equals(Fingerprint.ABSENT);
    }

    boolean isDirectory() {
        return fingerprint.equals(Fingerprint.DIRECTORY);
    }

    boolean isFile() {
        return exists() && !isDirectory();
    }
}
