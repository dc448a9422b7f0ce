package com.example.ring;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Component;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Takes the place of {@link SharedPortTransport} on one node. It opens, but loses all frames, as behind a firewall. */
@Component(property = Transport.NAME + "=sharedport")
public final class MuteTransport implements Transport {
    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) {
        return new Session();
    }

    private static final class Session implements TransportSession {
        private final Semaphore wakeups = new Semaphore(0);

        @Override
        public void receive(long timeoutNanos) {
            try {
                var _ = wakeups.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void send(int nodeId, ByteBuffer frame) {}

        @Override
        public void broadcast(ByteBuffer frame) {}

        @Override
        public void flush() {}

        @Override
        public void wakeup() {
            wakeups.release();
        }

        @Override
        public List<LinkStatus> links() {
            return List.of();
        }

        @Override
        public void close() {}
    }
}
