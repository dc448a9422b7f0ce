package org.quorate.quorum;

import org.osgi.annotation.versioning.ProviderType;

/** Gives the cluster a quorum device, and takes it away ({@code pvecm qdevice}). A service; thread safe. */
@ProviderType
public interface QuorumDeviceSetup {
    /**
     * What the authority of the arbiter is to sign.
     *
     * @param cluster its name, which the certificate must have, too
     * @param content PKCS#10, as DER
     */
    record Request(String cluster, byte[] content) {}

    /**
     * Makes a key for the cluster, and keeps it for {@link #add}. Takes a second or two.
     *
     * @param force also with an odd number of nodes, where a device is of use only for the last node standing
     * @throws QuorumRefusedException if there is a device, or the cluster is in no state to get one
     */
    Request begin(boolean force) throws QuorumRefusedException, InterruptedException;

    /**
     * Has all nodes ask the arbiter from now on. Returns when this node uses the configuration that says so.
     *
     * @param host name or address of the arbiter
     * @param authority certificate of its authority (X.509, DER or PEM)
     * @param certificate that of the cluster, signed by it
     * @throws QuorumRefusedException if nothing was begun here, or they do not fit; then there is no device
     */
    void add(String host, byte[] authority, byte[] certificate) throws QuorumRefusedException, InterruptedException;

    /**
     * Has no node ask it any more, and removes key and certificates.
     *
     * @throws QuorumRefusedException if there is none, or the cluster cannot be changed now
     */
    void remove() throws QuorumRefusedException, InterruptedException;
}
