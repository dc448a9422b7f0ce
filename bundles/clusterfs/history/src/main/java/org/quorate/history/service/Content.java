package org.quorate.history.service;

import java.util.Arrays;

/** Names the bytes of a file by their SHA-256. */
final class Content {
    static final int HASH_BYTES = 32;

    private final byte[] hash;

    /** The array is not changed afterwards. */
    Content(byte[] hash) {
        this.hash = hash;
    }

    /** Not to be changed. */
    byte[] hash() {
        return hash;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Content content && Arrays.equals(hash, content.hash);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(hash);
    }
}
