package org.quorate.example.transport;

import java.io.IOException;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportCapability;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** The transport {@code example}. It has a port of its own, so that it can open alongside another transport during a swap. */
@Component(property = Transport.NAME + "=example")
@TransportCapability(name = "example", maxLinks = 1, encryption = false, compression = false)
public final class OwnPortTransport implements Transport {
    private static final int PORT_OFFSET = 100;

    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) throws IOException {
        if (!ExampleSession.supports(settings)) {
            throw new IOException("the example transport supports only link 0 without encryption");
        }
        return new ExampleSession(settings, receiver, PORT_OFFSET);
    }
}
