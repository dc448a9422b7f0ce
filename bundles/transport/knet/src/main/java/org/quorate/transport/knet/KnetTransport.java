package org.quorate.transport.knet;

import java.io.IOException;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.link.compress.Compression;
import org.quorate.link.packet.Packets;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportCapability;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.transport.session.CompressionModels;
import org.quorate.transport.session.LinkSession;
import org.quorate.transport.session.UnicastWire;

/** The transport {@code knet}. */
@Component(property = Transport.NAME + "=knet")
@TransportCapability(name = "knet", maxLinks = 8, encryption = true, compression = true)
public final class KnetTransport implements Transport {
    private final CompressionModels compressions = new CompressionModels();
    private final LinkSession.Kind kind =
            new LinkSession.Kind("knet", Packets.VERSION, _ -> UnicastWire.MAKER, _ -> true, compressions.list());

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addCompression(Compression compression) {
        compressions.add(compression);
    }

    void removeCompression(Compression compression) {
        compressions.remove(compression);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addModel(org.quorate.spi.compression.Compression model) {
        compressions.add(model);
    }

    void removeModel(org.quorate.spi.compression.Compression model) {
        compressions.remove(model);
    }

    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) throws IOException {
        return LinkSession.open(kind, settings, receiver);
    }
}
