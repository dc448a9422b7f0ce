package com.example.ring;

import org.osgi.service.component.annotations.Component;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** A new version of the built-in or the example transport that starts, but lacks a class. */
@Component(property = {Transport.NAME + "=udpu", Transport.NAME + "=example"})
public final class BrokenUpdate implements Transport {
    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) {
        throw new NoClassDefFoundError("com/example/Missing");
    }
}
