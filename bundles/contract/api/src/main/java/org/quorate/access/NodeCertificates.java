package org.quorate.access;

import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Certificates of the nodes. A service; thread safe. */
@ProviderType
public interface NodeCertificates {
    /**
     * Makes what is missing, of another authority, or about to expire: the cluster's authority, then this node's key and certificate.
     * May take some seconds.
     *
     * @param force a new key and certificate for this node in any case
     * @return those that were made; empty if all was there
     * @throws CertificatesException for whatever stands in the way, as a missing quorum; nothing is half made
     */
    List<MadeCertificate> update(boolean force) throws CertificatesException, InterruptedException;

    /**
     * What a server of this node shows: {@code pveproxy-ssl.pem} if an administrator has put one there, else the node's own.
     *
     * @param password for the key in it
     * @throws CertificatesException if there is none, or it cannot be read
     */
    KeyStore ofServer(char[] password) throws CertificatesException;

    /**
     * Makes a key for a certificate that somebody else signs. May take some seconds.
     *
     * @param name the common name that the certificate is to have
     * @throws CertificatesException if it cannot be made
     */
    SigningRequest request(String name) throws CertificatesException, InterruptedException;

    /** SHA-256 of what a server of that node shows, as pairs of digits with colons between; empty if it has no certificate. */
    Optional<String> fingerprint(String node);
}
