package org.quorate.access.certificates;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.stream.Stream;
import org.quorate.access.files.Pem;
import org.quorate.support.Sha256;

/** A private key and its certificate. */
record Identity(PrivateKey key, X509Certificate certificate) {

    /** Returns the time until the certificate expires; negative if it has expired. */
    Duration remaining(Instant now) {
        return Duration.between(now, certificate.getNotAfter().toInstant());
    }

    /** Returns whether the certificate matches the key, this CA signed it, and it is valid for at least {@code minimum}. */
    boolean isGood(Identity authority, Instant now, Duration minimum) {
        return isPair() && isSignedBy(authority) && remaining(now).compareTo(minimum) >= 0;
    }

    /** Returns whether the certificate is valid for an IP address. */
    boolean covers(InetAddress address) {
        return covers(certificate, address);
    }

    static boolean covers(X509Certificate certificate, InetAddress address) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .anyMatch(
                            name -> name.get(1).equals(address.getHostAddress().replaceFirst("%.*", "")));
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** Returns whether the certificate verifies a signature of the key. */
    boolean isPair() {
        try {
            var signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "RSA" -> "SHA256withRSA";
                        case "EC" -> "SHA256withECDSA";
                        default -> key.getAlgorithm();
                    });
            signature.initSign(key);
            signature.update(certificate.getSignature());
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(certificate.getSignature());
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private boolean isSignedBy(Identity authority) {
        try {
            certificate.verify(authority.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the SHA-256 fingerprint as OpenSSL prints it and {@code pvecm add --fingerprint} accepts it. */
    String fingerprint() {
        return fingerprint(certificate);
    }

    static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.fingerprint(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new AssertionError("a parsed certificate can be encoded", e);
        }
    }

    byte[] keyFile() {
        return Pem.encode(Pem.KEY, key.getEncoded()).getBytes(StandardCharsets.US_ASCII);
    }

    byte[] certificateFile() {
        return encode(certificate).getBytes(StandardCharsets.US_ASCII);
    }

    static String encode(X509Certificate certificate) {
        try {
            return Pem.encode(Pem.CERTIFICATE, certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new AssertionError("a parsed certificate can be encoded", e);
        }
    }
}
