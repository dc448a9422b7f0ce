package org.quorate.quorum;

import org.osgi.annotation.versioning.ProviderType;

/** Adds and removes the cluster's QDevice ({@code pvecm qdevice}). Registered as a service; thread safe. */
@ProviderType
public interface QuorumDeviceSetup {
    /**
     * Holds a certificate signing request for the CA of the QNetd server.
     *
     * @param cluster the cluster name, which the certificate must also carry
     * @param content the PKCS#10 request, DER encoded
     */
    record Request(String cluster, byte[] content) {}

    /**
     * Generates a key for the cluster and keeps it for {@link #add}. Blocks for one to two seconds.
     *
     * @param force whether to proceed with an odd number of nodes, where a QDevice helps only the last remaining node
     * @throws QuorumRefusedException if a QDevice already exists, or the state of the cluster does not allow adding one
     */
    Request begin(boolean force) throws QuorumRefusedException, InterruptedException;

    /**
     * Configures all nodes to use the QNetd server. Returns once this node has applied the new configuration.
     *
     * @param host name or address of the QNetd server
     * @param caCertificate certificate of the server's CA (X.509, DER or PEM)
     * @param certificate the cluster's certificate, signed by that CA
     * @throws QuorumRefusedException if {@link #begin} was not called on this node, or the certificates do not match;
     *     no QDevice is added
     */
    void add(String host, byte[] caCertificate, byte[] certificate) throws QuorumRefusedException, InterruptedException;

    /**
     * Removes the QDevice from all nodes, and deletes its key and certificates.
     *
     * @throws QuorumRefusedException if no QDevice exists, or the cluster cannot currently be changed
     */
    void remove() throws QuorumRefusedException, InterruptedException;
}
