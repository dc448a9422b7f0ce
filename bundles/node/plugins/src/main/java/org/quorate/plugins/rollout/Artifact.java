package org.quorate.plugins.rollout;

import java.util.Optional;

/**
 * Identifies the JAR file of a plugin.
 *
 * @param sha256 the digest, in lower-case hexadecimal; it is safe as a file name
 */
public record Artifact(String version, String sha256, long bytes) {
    /** Validates the digest and the size. */
    public Artifact {
        if (!isDigest(sha256) || bytes <= 0 || bytes > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("invalid digest or size of version " + version);
        }
    }

    /** Returns whether the text is a SHA-256 digest in lower-case hexadecimal. */
    public static boolean isDigest(String text) {
        return text.matches("[0-9a-f]{64}");
    }

    /** Returns the digest, or an empty string for no JAR. */
    public static String digestOf(Optional<Artifact> artifact) {
        return artifact.map(Artifact::sha256).orElse("");
    }
}
