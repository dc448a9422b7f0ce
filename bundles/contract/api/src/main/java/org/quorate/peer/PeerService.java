package org.quorate.peer;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Serves the connections that other nodes open through {@link Peers}. Register it as a service with the property {@link #NAME}. To avoid
 * a cycle, its component must not reference {@code Peers}, directly or through other services.
 */
@ConsumerType
public interface PeerService {
    /** Service property with the name that callers give. Include a version, so that nodes of different releases notice a mismatch. */
    String NAME = "peer.service";

    /**
     * Serves one connection on a thread of its own. The connection is closed when this returns, or when the service is unregistered. If a
     * plugin throws, the caller's read fails. A plugin is interrupted 5 seconds after its caller has timed out and closed the connection.
     */
    void serve(PeerConnection connection) throws IOException, InterruptedException;
}
