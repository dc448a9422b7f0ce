package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.quorate.group.host.Counters.Counter;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.totem.RingEvent;
import org.quorate.totem.frame.FrameCodec;
import org.quorate.totem.frame.MalformedFrameException;

/** What transports bring, on the ring thread: frames for the ring are decoded, all else is counted or told. */
final class Reception implements FrameReceiver {
    private static final System.Logger LOG = System.getLogger(Reception.class.getName());

    /** Reading is faster than what comes, but nothing promises it: then what is read later counts as new. */
    private static final int MOST_DISCARDS = 1000;

    private final RingHost host;
    private final Counters counters;
    private final RemovedNodes removed;
    private final LeaveNotices leaves = new LeaveNotices();
    private IncompatiblePeers incompatiblePeers;
    private boolean discarding;
    private boolean discardedAny;

    Reception(RingHost host, Counters counters, RemovedNodes removed, NodeSettings settings) {
        this.host = host;
        this.counters = counters;
        this.removed = removed;
        this.incompatiblePeers = new IncompatiblePeers(settings.links());
    }

    void settled(NodeSettings settings) {
        incompatiblePeers = new IncompatiblePeers(settings.links());
    }

    /** What has come until now is too old. */
    void discard() {
        discarding = true;
    }

    /** Reads what is to be discarded. */
    void finishDiscarding(Wire wire) {
        for (int i = 0; discarding && i < MOST_DISCARDS; i++) {
            discardedAny = false;
            wire.receive(0);
            discarding = discardedAny;
        }
        discarding = false;
    }

    @Override
    public void received(ByteBuffer bytes) {
        if (discarding) {
            counters.count(Counter.DROPPED_STALE);
            discardedAny = true;
            return;
        }
        try {
            var frame = FrameCodec.decode(bytes);
            leaves.observe(frame);
            host.handle(frame);
        } catch (MalformedFrameException e) {
            counters.count(
                    switch (e.kind()) {
                        case GARBAGE -> Counter.DROPPED_GARBAGE;
                        case BYTE_ORDER -> Counter.DROPPED_BYTE_ORDER;
                        case VERSION -> Counter.DROPPED_VERSION;
                    });
            LOG.log(Level.DEBUG, "ring: packet dropped: {0}", e.getMessage());
            incompatiblePeers.name(e).ifPresent(line -> LOG.log(Level.WARNING, line));
        }
    }

    @Override
    public void refused(int nodeId) {
        if (host.isStarted()) {
            host.event(new RingEvent.Refused(nodeId));
        }
    }

    @Override
    public OptionalLong stranger(int nodeId, InetAddress address) {
        return removed.heard(nodeId, address, System.nanoTime());
    }

    @Override
    public void isStrangerTo(int nodeId, long configVersion) {
        removed.isStrangerTo(nodeId, configVersion, System.nanoTime());
    }

    @Override
    public boolean hasLeft(int nodeId) {
        return leaves.hasLeft(nodeId);
    }

    @Override
    public void dropped(Drop reason) {
        counters.count(
                switch (reason) {
                    case UNLISTED -> Counter.DROPPED_UNLISTED;
                    case SIZE -> Counter.DROPPED_SIZE;
                    case FOREIGN -> Counter.DROPPED_FOREIGN;
                    case UNAUTHENTICATED -> Counter.DROPPED_UNAUTHENTICATED;
                    case MALFORMED -> Counter.DROPPED_MALFORMED;
                    case REFLECTED -> Counter.DROPPED_REFLECTED;
                    case REPEATED -> Counter.DROPPED_REPEATED;
                    case REPLAYED -> Counter.DROPPED_REPLAYED;
                    case FORGED -> Counter.DROPPED_FORGED;
                });
    }
}
