package com.example.ring;

import org.osgi.service.component.annotations.Component;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Outranks the built-in transport, and lacks a class. */
@Component(property = {Transport.NAME + "=udpu", "service.ranking:Integer=100"})
public final class BrokenTransport implements Transport {
    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) {
        throw new NoClassDefFoundError("com/example/Missing");
    }
}
