package org.quorate.support;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 digests. */
public final class Sha256 {
    private Sha256() {}

    /** Returns a new digest, which is not thread safe. */
    public static MessageDigest create() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    /** Returns the digest in lowercase hexadecimal digits. */
    public static String hex(byte[] content) {
        return HexFormat.of().formatHex(create().digest(content));
    }

    /** Returns the fingerprint of an encoded certificate or key, as OpenSSL prints it. */
    public static String fingerprint(byte[] encoded) {
        return HexFormat.ofDelimiter(":").withUpperCase().formatHex(create().digest(encoded));
    }

    /** Returns the digest of a file of any size in lowercase hexadecimal digits. */
    public static String hex(Path file) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(file), create())) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }
}
