package org.quorate.spi.transport;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/** Carries datagrams between nodes. Register it as a service with the property {@link #NAME}. */
@ConsumerType
public interface Transport {
    /**
     * The service property with the value, or values, of {@code totem.transport} that select this transport. A name has
     * at most 32 lowercase letters, digits, dots, hyphens and underscores. {@code knet}, {@code udpu} and {@code udp}
     * are corosync's transports.
     */
    String NAME = "transport.name";

    /**
     * Opens the links. Called on the session's I/O thread.
     *
     * @throws IOException if an address cannot be bound; the message must name the address, the port and the remedy
     */
    TransportSession open(TransportSettings settings, FrameReceiver receiver) throws IOException;
}
