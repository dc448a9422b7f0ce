package org.quorate.clusterfs.merge;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;

/** Identifies what is at a path: nothing, a directory, or a file by the first 128 bits of its content's SHA-256. */
public record Fingerprint(long high, long low) {
    /** The path does not exist. */
    public static final Fingerprint ABSENT = new Fingerprint(0, 0);

    static final Fingerprint DIRECTORY = new Fingerprint(0, 1);

    /** The path existed, but its content is not known. */
    static final Fingerprint UNKNOWN = new Fingerprint(0, 2);

    /** Returns the fingerprint of an entry, or {@link #ABSENT} for null. */
    public static Fingerprint of(@Nullable Entry entry) {
        if (entry == null) {
            return ABSENT;
        }
        return entry.isDirectory() ? DIRECTORY : ofFile(entry.content());
    }

    static Fingerprint ofFile(byte[] content) {
        var digest = ByteBuffer.wrap(Entry.sha256().digest(content));
        return new Fingerprint(digest.getLong(), digest.getLong());
    }
}
