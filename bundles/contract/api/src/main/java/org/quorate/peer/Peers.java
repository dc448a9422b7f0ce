package org.quorate.peer;

import java.io.IOException;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Connects to a {@link PeerService} on another member of the cluster. An OSGi service; thread safe.
 *
 * <p>No port stays open. The caller asks through the ring, and the other node accepts one TCP connection on a port from 60000 to 60050.
 */
@ProviderType
public interface Peers {
    /**
     * Opens a connection. Both nodes are authenticated even if it is not encrypted.
     *
     * @param service the {@link PeerService#NAME} of the service
     * @param encrypted whether to use TLS with the certificates of both nodes
     * @param network a CIDR that selects the other node's address; if empty, its management address is used, or else any of its links that responds
     * @throws IOException if the node is offline, has no such service or address, or does not connect within 30 seconds. The message is for the operator.
     */
    PeerConnection connect(String node, String service, boolean encrypted, Optional<String> network)
            throws IOException, InterruptedException;
}
