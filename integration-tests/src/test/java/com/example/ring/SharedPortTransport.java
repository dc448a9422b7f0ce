package com.example.ring;

import java.io.IOException;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.transport.session.LinkSession;
import org.quorate.transport.session.UnicastWire;

/** Is built on the libraries of release 0.1.0, and so shares the port of the active transport. */
@Component(property = Transport.NAME + "=sharedport")
public final class SharedPortTransport implements Transport {
    private final LinkSession.Kind kind =
            new LinkSession.Kind("sharedport", 's', _ -> UnicastWire.MAKER, _ -> true, List.of());

    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) throws IOException {
        return LinkSession.open(kind, settings, receiver);
    }
}
