package org.quorate.access;

import java.time.Instant;

/**
 * A newly created certificate.
 *
 * @param path location in the cluster file system
 * @param fingerprint SHA-256 fingerprint, as colon-separated hexadecimal bytes
 * @param expires expiry time
 */
public record MadeCertificate(String path, String fingerprint, Instant expires) {}
