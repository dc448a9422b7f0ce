package org.quorate.pve.formats;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digest with which API clients detect that a file has changed since they read it. Not a security measure. */
public final class Digest {
    private Digest() {}

    /** Returns the SHA-1 of the whole file in lowercase hexadecimal. */
    public static String of(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform provides SHA-1", e);
        }
    }
}
