package __package__;

import org.quorate.spi.transport.Transport;
import org.quorate.transport.kit.TransportContract;

class __Name__TransportTest extends TransportContract {
    @Override
    protected Transport transport() {
        return new __Name__Transport();
    }

    @Override
    protected int largestFrameBytes() {
        return 65_507; // one UDP datagram
    }

    @Override
    protected int portOffset() {
        return __Name__Session.PORT_OFFSET;
    }
}
