package org.quorate.access;

import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Manages the cluster CA and the node certificates. An OSGi service; thread safe. */
@ProviderType
public interface NodeCertificates {
    /**
     * Creates the cluster CA if it is missing. Then creates this node's key and certificate if they are missing, signed
     * by another CA or about to expire. May block for several seconds.
     *
     * @param force whether to replace this node's key and certificate even if they are valid
     * @return the created certificates; empty if none was needed
     * @throws CertificatesException on any failure, such as missing quorum; no incomplete certificate is left in use
     */
    List<MadeCertificate> update(boolean force) throws CertificatesException, InterruptedException;

    /**
     * Returns the key and certificate chain for this node's TLS servers: {@code pveproxy-ssl.pem} if an administrator
     * has installed it, otherwise the node certificate.
     *
     * @param password protects the key in the returned store
     * @throws CertificatesException if no certificate exists, or it cannot be read
     */
    KeyStore ofServer(char[] password) throws CertificatesException;

    /**
     * Creates a key and a signing request for an external CA. May block for several seconds.
     *
     * @param name common name of the certificate
     * @throws CertificatesException if the request cannot be created
     */
    SigningRequest request(String name) throws CertificatesException, InterruptedException;

    /**
     * Returns the SHA-256 fingerprint of a node's server certificate, as colon-separated hexadecimal bytes; empty if
     * the node has no certificate.
     */
    Optional<String> fingerprint(String node);

    /** Returns why this node cannot use its {@code pveproxy-ssl.pem}; empty if it can, or has none. The default is empty. */
    default Optional<String> customProblem() {
        return Optional.empty();
    }
}
