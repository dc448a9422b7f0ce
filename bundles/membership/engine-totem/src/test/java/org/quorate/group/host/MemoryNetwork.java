package org.quorate.group.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Carries frames between hosts of one process: to the sessions of a node that are open at an address at which it is known. */
final class MemoryNetwork implements Transport {
    private static final byte[] WAKEUP = {};
    private static final LinkQuality QUALITY = new LinkQuality(true, true, 1500, 1458, 1, 1, 0, 1, 1, 0);

    private final List<Session> sessions = new CopyOnWriteArrayList<>();

    @Override
    public TransportSession open(TransportSettings settings, FrameReceiver receiver) {
        var session = new Session(settings, receiver);
        sessions.add(session);
        changed();
        return session;
    }

    /** What the sessions were told to use, of all nodes, in the order of time. */
    final List<TransportSettings> updates = new CopyOnWriteArrayList<>();

    /** Links that are down. */
    final Set<Integer> down = ConcurrentHashMap.newKeySet();

    /** Nodes from whom nothing comes. */
    final Set<Integer> silent = ConcurrentHashMap.newKeySet();

    private @Nullable String lastWords;

    /**
     * Nothing comes from a node any more, beginning with the frame in which it says this. Silence that begins sooner could swallow the token
     * first, and then the message is never put in order.
     */
    synchronized void silencesWhoSays(String words) {
        lastWords = words;
    }

    synchronized void endSilence() {
        lastWords = null;
        silent.clear();
    }

    private synchronized boolean carries(int sender, byte[] frame) {
        if (lastWords != null && new String(frame, StandardCharsets.ISO_8859_1).contains(lastWords)) {
            silent.add(sender);
        }
        return !silent.contains(sender);
    }

    /** How many sessions are open. */
    int sessions() {
        return sessions.size();
    }

    void awaitSessions(int count) throws InterruptedException {
        await(() -> sessions.size() == count, count + " sessions");
    }

    void awaitUpdates(int count) throws InterruptedException {
        await(() -> updates.size() >= count, count + " updates");
    }

    private synchronized void await(BooleanSupplier condition, String what) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw new AssertionError(
                        "waited for " + what + "; " + sessions.size() + " sessions, " + updates.size() + " updates");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private synchronized void changed() {
        notifyAll();
    }

    /** Whether a session can change its settings. */
    volatile boolean updatable = true;

    /** A link on which nothing can be bound. */
    volatile int broken = -1;

    void inject(int node, byte[] bytes) {
        sessions.stream().filter(session -> session.node == node).forEach(session -> session.inbox.add(bytes));
    }

    private final class Session implements TransportSession {
        private final int node;
        private final FrameReceiver receiver;
        private final BlockingQueue<byte[]> inbox = new LinkedBlockingQueue<>();

        private volatile TransportSettings settings;

        Session(TransportSettings settings, FrameReceiver receiver) {
            this.settings = settings;
            this.node = settings.localNodeId();
            this.receiver = receiver;
        }

        @Override
        public void receive(long timeoutNanos) {
            try {
                var frame = inbox.poll(timeoutNanos, TimeUnit.NANOSECONDS);
                for (; frame != null; frame = inbox.poll()) {
                    if (frame != WAKEUP) {
                        receiver.received(ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN));
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void send(int to, ByteBuffer frame) {
            var bytes = new byte[frame.remaining()];
            frame.get(bytes);
            if (carries(node, bytes)) {
                for (var target : settings.nodes()) {
                    sessions.stream()
                            .filter(session -> session.node == to && session.isAt(target))
                            .forEach(session -> session.inbox.add(bytes));
                }
            }
        }

        private boolean isAt(TransportSettings.Node target) {
            var own = settings.local().addresses();
            return target.nodeId() == node
                    && (own.equals(target.addresses())
                            || !Collections.disjoint(
                                    own.values(), target.addresses().values()));
        }

        @Override
        public void broadcast(ByteBuffer frame) {
            settings.nodes().stream()
                    .filter(to -> to.nodeId() != node)
                    .forEach(to -> send(to.nodeId(), frame.duplicate()));
        }

        @Override
        public void flush() {}

        @Override
        public void wakeup() {
            inbox.add(WAKEUP);
        }

        @Override
        public boolean canUpdate(TransportSettings next) {
            return updatable;
        }

        @Override
        public void update(TransportSettings next) throws IOException {
            if (next.local().addresses().containsKey(broken)) {
                throw new IOException("link " + broken + " is broken");
            }
            settings = next;
            updates.add(next);
            changed();
        }

        @Override
        public List<LinkStatus> links() {
            var links = new ArrayList<LinkStatus>();
            for (var to : settings.nodes()) {
                to.addresses()
                        .forEach((link, address) -> links.add(new LinkStatus(
                                link, to.nodeId(), address.toString(), !down.contains(link), Optional.of(QUALITY))));
            }
            return links;
        }

        @Override
        public void close() {
            sessions.remove(this);
            changed();
        }
    }
}
