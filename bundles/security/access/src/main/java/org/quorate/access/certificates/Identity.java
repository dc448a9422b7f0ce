package org.quorate.access.certificates;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import org.quorate.access.files.Pem;

/** A key and the certificate of it. */
record Identity(PrivateKey key, X509Certificate certificate) {
    private static final HexFormat PAIRS = HexFormat.ofDelimiter(":").withUpperCase();

    /** Until it expires; negative if it has. */
    Duration rest(Instant now) {
        return Duration.between(now, certificate.getNotAfter().toInstant());
    }

    /** Whether it is of this authority, and will be for a while. */
    boolean isGood(Identity authority, Instant now, Duration least) {
        return isSignedBy(authority) && rest(now).compareTo(least) >= 0;
    }

    private boolean isSignedBy(Identity authority) {
        try {
            certificate.verify(authority.certificate().getPublicKey());
            return true;
        } catch (java.security.GeneralSecurityException e) {
            return false;
        }
    }

    /** As OpenSSL prints it, and {@code pvecm add --fingerprint} takes it. */
    String fingerprint() {
        return fingerprint(certificate);
    }

    static String fingerprint(X509Certificate certificate) {
        try {
            return PAIRS.formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (NoSuchAlgorithmException | CertificateEncodingException e) {
            throw new AssertionError("each JDK has SHA-256, and a certificate that was read has a form", e);
        }
    }

    byte[] keyFile() {
        return Pem.encode(Pem.KEY, key.getEncoded()).getBytes(StandardCharsets.US_ASCII);
    }

    byte[] certificateFile() {
        try {
            return Pem.encode(Pem.CERTIFICATE, certificate.getEncoded()).getBytes(StandardCharsets.US_ASCII);
        } catch (CertificateEncodingException e) {
            throw new AssertionError("a certificate that was read has a form", e);
        }
    }
}
