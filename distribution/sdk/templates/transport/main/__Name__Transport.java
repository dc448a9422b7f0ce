package __package__;

import java.io.IOException;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportCapability;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** The transport that {@code transport: __name__} in corosync.conf selects. */
@Component(property = Transport.NAME + "=__name__")
@TransportCapability(name = "__name__", maxLinks = 1, encryption = false, compression = false)
public final class __Name__Transport implements Transport {
    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) throws IOException {
        if (!__Name__Session.supports(settings)) {
            throw new IOException("the transport __name__ supports only link 0 without encryption; change corosync.conf");
        }
        return new __Name__Session(settings, receiver);
    }
}
