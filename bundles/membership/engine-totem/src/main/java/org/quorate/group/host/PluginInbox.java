package org.quorate.group.host;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.totem.frame.FrameCodec;

/** Passes what a plugin's session receives to the ring thread. A full inbox drops frames, as a socket buffer does. */
final class PluginInbox implements FrameReceiver {
    private static final int MAX_BYTES = 8 << 20;
    private static final int OVERHEAD_BYTES = 100;
    private static final int BATCH = 64;
    private static final int MAX_STRANGERS = 32;

    private record Event(int bytes, Runnable delivery) {}

    private final FrameReceiver ring;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final AtomicInteger bytes = new AtomicInteger();
    private final AtomicBoolean woken = new AtomicBoolean();

    /** The ring's reply to a stranger's previous packet, which is returned for the next one. */
    private final Map<Integer, OptionalLong> replies = new ConcurrentHashMap<>();

    private volatile boolean closed;

    PluginInbox(FrameReceiver ring) {
        this.ring = ring;
    }

    /** Waits for the first event, and passes a bounded number of events to the ring. Called on the ring thread. */
    void deliver(long timeoutNanos) {
        try {
            var event = events.poll(timeoutNanos, TimeUnit.NANOSECONDS);
            for (int count = 1; event != null; event = count++ < BATCH ? events.poll() : null) {
                bytes.addAndGet(-event.bytes());
                event.delivery().run();
            }
        } catch (InterruptedException _) {
            // returns early, as after a wakeup
        }
    }

    boolean isEmpty() {
        return events.isEmpty();
    }

    void wakeup() {
        if (!woken.getAndSet(true)) {
            events.add(new Event(0, () -> woken.set(false)));
        }
    }

    /** Ignores all further events. */
    void close() {
        closed = true;
    }

    private void add(int size, Runnable delivery) {
        if (!closed && bytes.get() < MAX_BYTES) {
            bytes.addAndGet(size + OVERHEAD_BYTES);
            events.add(new Event(size + OVERHEAD_BYTES, delivery));
        }
    }

    @Override
    public void received(ByteBuffer frame) {
        if (frame.remaining() > FrameCodec.MAX_BYTES) {
            dropped(Drop.SIZE);
            return;
        }
        var copy = new byte[frame.remaining()];
        frame.get(frame.position(), copy);
        add(copy.length, () -> ring.received(ByteBuffer.wrap(copy).order(ByteOrder.LITTLE_ENDIAN)));
    }

    @Override
    public void refused(int nodeId) {
        add(0, () -> ring.refused(nodeId));
    }

    @Override
    public OptionalLong stranger(int nodeId, InetAddress address) {
        Objects.requireNonNull(address, "address");
        var reply = Objects.requireNonNullElse(replies.remove(nodeId), OptionalLong.empty());
        add(0, () -> {
            if (replies.size() >= MAX_STRANGERS) {
                replies.clear();
            }
            replies.put(nodeId, ring.stranger(nodeId, address));
        });
        return reply;
    }

    @Override
    public void isStrangerTo(int nodeId, long configVersion) {
        add(0, () -> ring.isStrangerTo(nodeId, configVersion));
    }

    @Override
    public boolean hasLeft(int nodeId) {
        return ring.hasLeft(nodeId);
    }

    @Override
    public void dropped(Drop reason) {
        Objects.requireNonNull(reason, "reason");
        add(0, () -> ring.dropped(reason));
    }
}
