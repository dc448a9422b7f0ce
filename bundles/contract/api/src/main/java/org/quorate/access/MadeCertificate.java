package org.quorate.access;

import java.time.Instant;

/**
 * A certificate that was made just now.
 *
 * @param path in the tree
 * @param fingerprint SHA-256 of the certificate, as pairs of digits with colons between
 * @param expires when it does
 */
public record MadeCertificate(String path, String fingerprint, Instant expires) {}
