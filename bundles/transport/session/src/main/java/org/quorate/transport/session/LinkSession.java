package org.quorate.transport.session;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.quorate.datagram.DatagramListener;
import org.quorate.datagram.DatagramLoop;
import org.quorate.datagram.DatagramOptions;
import org.quorate.link.Destinations;
import org.quorate.link.Drop;
import org.quorate.link.LinkChange;
import org.quorate.link.LinkLayer;
import org.quorate.link.LinkOutput;
import org.quorate.link.LinkReport;
import org.quorate.link.LinkSettings;
import org.quorate.link.Position;
import org.quorate.link.compress.Compression;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.transport.session.metrics.LinkTraffic;

/** Sockets for each link, and the link layer between them and the ring. */
public final class LinkSession implements TransportSession, LinkOutput {
    private static final System.Logger LOG = System.getLogger(LinkSession.class.getName());

    /** What libknet asks for: bursts of large frames in pieces fit while this node is busy. */
    private static final DatagramOptions OPTIONS = new DatagramOptions(8 << 20, true, true);

    /** How often the local addresses are checked. */
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Kind kind;
    private final FrameReceiver receiver;
    private final DatagramLoop loop;
    private final LinkSockets sockets;

    /** How many other nodes are reached, link by link. */
    private final int[] reached = new int[LinkSettings.MOST_LINKS];

    private final LinkLayer layer;
    private final KeyMismatches mismatches;
    private volatile TransportSettings settings;
    private Routes routes;
    private long nextPollNanos = System.nanoTime() + POLL_NANOS;

    /** What became of datagrams, which may be told in the midst of the layer's work: it hears of it afterwards. */
    private final Queue<Consumer<LinkLayer>> told = new ArrayDeque<>();

    private boolean sendsFrame;

    /** The layer has said something of its own, such as the answer to a ping. It does not wait for what the host keeps back. */
    private boolean speaks;

    /**
     * What the sessions of a transport have in common.
     *
     * @param name of the transport, for the log
     * @param version of its packets: while one session follows another, both may hear the same sockets
     * @param makers what the sockets of links follow from
     * @param fits for which settings the transport has such a session
     * @param compressions beside zlib; what is in the list may change
     */
    public record Kind(
            String name,
            int version,
            Function<TransportSettings, Wire.Maker> makers,
            Predicate<TransportSettings> fits,
            List<Compression> compressions) {}

    private LinkSession(Kind kind, TransportSettings settings, FrameReceiver receiver, LinkSettings links) {
        this.kind = kind;
        this.settings = settings;
        this.receiver = receiver;
        this.loop = new DatagramLoop(settings.localNodeId());
        this.sockets = new LinkSockets(kind.name(), this::bind, HostAddresses::isMissing);
        this.routes = new Routes(settings);
        this.mismatches = new KeyMismatches(line -> LOG.log(Level.WARNING, "{0}: {1}", kind.name(), line));
        this.layer =
                new LinkLayer(kind.version(), links, this, new SecureRandom(), kind.compressions(), System.nanoTime());
    }

    /** Whether the settings ask for what only links have: encryption, or more than one of them. */
    public static boolean isNeededFor(TransportSettings settings) {
        return settings.encryption().isPresent() || settings.local().addresses().size() > 1;
    }

    /**
     * Opens the session. Links whose address is not configured on this host yet are bound later; at least one address must exist.
     *
     * @throws IOException if a setting or an address cannot be; the message names it, and the next step
     */
    public static TransportSession open(Kind kind, TransportSettings settings, FrameReceiver receiver)
            throws IOException {
        var session = new LinkSession(kind, settings, receiver, links(kind, settings));
        try {
            session.sockets.open(settings.local().addresses());
            return session;
        } catch (IOException e) {
            session.close();
            throw e;
        }
    }

    private static LinkSettings links(Kind kind, TransportSettings settings) throws IOException {
        if (settings.local().addresses().isEmpty()) {
            throw new IOException("node " + settings.local().name() + " has no ring0_addr; add one");
        }
        return new LinkOptions(settings, kind.compressions()).links();
    }

    /** The maker is the same for all settings of a session; see {@link #canUpdate}. */
    private Wire bind(int link, InetSocketAddress address) throws IOException {
        return kind.makers().apply(settings).open(loop, link, address, OPTIONS, new Receiving(link));
    }

    // ---- what the ring asks

    @Override
    public void receive(long timeoutNanos) {
        long now = System.nanoTime();
        if (now - nextPollNanos >= 0) {
            nextPollNanos = now + POLL_NANOS;
            sockets.poll();
            mismatches.poll(settings.nodes(), layer.status().links(), now);
        }
        for (var next = told.poll(); next != null; next = told.poll()) {
            next.accept(layer);
        }
        long wait = Math.min(Math.min(timeoutNanos, nextPollNanos - now), layer.tick(now) - now);
        if (speaks) {
            flush();
        }
        loop.receive(Math.max(0, wait));
    }

    @Override
    public void send(int nodeId, ByteBuffer frame) {
        sendsFrame = true;
        layer.send(nodeId, frame, System.nanoTime());
        sendsFrame = false;
    }

    @Override
    public void broadcast(ByteBuffer frame) {
        sendsFrame = true;
        layer.broadcast(frame, System.nanoTime());
        sendsFrame = false;
    }

    @Override
    public void flush() {
        speaks = false;
        loop.flush();
    }

    @Override
    public void wakeup() {
        loop.wakeup();
    }

    /** Sockets that stay are not opened anew, so what they follow from must be the same. */
    @Override
    public boolean canUpdate(TransportSettings next) {
        return kind.fits().test(next)
                && kind.makers().apply(next).equals(kind.makers().apply(settings));
    }

    @Override
    public void update(TransportSettings next) throws IOException {
        loop.flush();
        var links = links(kind, next);
        var over = sockets.use(next.local().addresses());
        settings = next;
        routes = new Routes(next);
        layer.update(links, System.nanoTime());
        over.forEach(Wire::close);
    }

    @Override
    public byte[] handOver() {
        return layer.position().toBytes();
    }

    @Override
    public void takeOver(byte[] handedOver) {
        Position.of(handedOver).ifPresent(layer::continueFrom);
    }

    @Override
    public List<LinkStatus> links() {
        var links = new ArrayList<LinkStatus>();
        var local = settings.local();
        var unbound = sockets.problems().keySet();
        local.addresses()
                .forEach((number, address) -> links.add(
                        new LinkStatus(number, local.nodeId(), text(address.getAddress()), !unbound.contains(number))));
        layer.status().links().forEach(link -> links.add(status(link)));
        return links;
    }

    @Override
    public List<AuthenticationFailures> authenticationFailures() {
        return mismatches.failures();
    }

    @Override
    public Map<Integer, String> linkProblems() {
        return sockets.problems();
    }

    private static LinkStatus status(LinkReport link) {
        return new LinkStatus(
                link.link(),
                link.nodeId(),
                text(link.address()),
                link.up(),
                Optional.of(new LinkQuality(
                        link.used(),
                        link.heard(),
                        link.mtuBytes(),
                        link.dataBytes(),
                        link.roundTripNanos(),
                        link.jitterNanos(),
                        link.lossShare(),
                        link.sent(),
                        link.received(),
                        link.timesDown())));
    }

    private static String text(InetAddress address) {
        return address.getHostAddress();
    }

    @Override
    public void close() {
        loop.close();
        layer.close();
    }

    // ---- what the links ask

    @Override
    public void transmit(Destinations to, ByteBuffer datagrams, int segmentBytes) {
        speaks |= !sendsFrame;
        int begin = datagrams.position();
        for (int link = 0; link < LinkSettings.MOST_LINKS; link++) {
            var wire = sockets.of(link);
            var addresses = wire == null ? List.<InetSocketAddress>of() : routes.on(link, to);
            if (wire != null && !addresses.isEmpty()) {
                datagrams.position(begin);
                boolean everyone = addresses.size() > 1 && addresses.size() == reached[link];
                LinkTraffic.OF_NODE.sent(link, (long) datagrams.remaining() * addresses.size());
                wire.send(datagrams, segmentBytes, addresses, everyone);
            }
        }
    }

    @Override
    public void deliver(ByteBuffer frame) {
        receiver.received(frame);
    }

    @Override
    public void dropped(Drop kind) {
        switch (kind) {
            case UNLISTED, UNKNOWN_NODE, UNKNOWN_LINK -> receiver.dropped(FrameReceiver.Drop.UNLISTED);
            case OVERSIZED -> receiver.dropped(FrameReceiver.Drop.SIZE);
            case UNAUTHENTICATED -> receiver.dropped(FrameReceiver.Drop.UNAUTHENTICATED);
            case MALFORMED, WRONG_VERSION, UNKNOWN_COMPRESSION -> receiver.dropped(FrameReceiver.Drop.MALFORMED);
            case REFLECTED -> receiver.dropped(FrameReceiver.Drop.REFLECTED);
            case FORGED -> receiver.dropped(FrameReceiver.Drop.FORGED);
            case REPLAYED -> receiver.dropped(FrameReceiver.Drop.REPLAYED);
            case DUPLICATE, UNASKED -> receiver.dropped(FrameReceiver.Drop.REPEATED);
            case UNREACHABLE, FOREIGN_TARGET -> {} // as it must be: nobody did anything wrong
        }
    }

    @Override
    public OptionalLong stranger(int nodeId, InetAddress address) {
        return receiver.stranger(nodeId, address);
    }

    /** All nodes have the same port on a link. */
    @Override
    public void answer(int link, InetAddress address, ByteBuffer datagram) {
        var wire = sockets.of(link);
        var local = settings.local().addresses().get(link);
        if (wire != null && local != null) {
            speaks = true;
            var to = new InetSocketAddress(address, local.getPort());
            LinkTraffic.OF_NODE.sent(link, datagram.remaining());
            wire.send(datagram, datagram.remaining(), List.of(to), false);
        }
    }

    @Override
    public void isStrangerTo(int nodeId, long configVersion) {
        receiver.isStrangerTo(nodeId, configVersion);
    }

    @Override
    public void pingAnswered(int link, long roundTripNanos) {
        LinkTraffic.OF_NODE.pingAnswered(link, roundTripNanos);
    }

    @Override
    public void linkChanged(int nodeId, int link, boolean up, LinkChange why) {
        reached[link] += up ? 1 : -1;
        boolean left = !up && why != LinkChange.REMOVED && receiver.hasLeft(nodeId);
        LOG.log(
                up || left ? Level.INFO : Level.WARNING,
                "{0}: link {1} to node {2} is {3}: {4}",
                kind.name(),
                link,
                Integer.toUnsignedString(nodeId),
                up ? "up" : "down",
                left
                        ? "the node has left the ring"
                        : switch (why) {
                            case ANSWERED -> "ping replies received";
                            case DATA -> "traffic resumed";
                            case SILENT -> "ping timeout";
                            case REFUSED -> "the peer is unreachable";
                            case REMOVED -> "removed from the configuration";
                        });
    }

    /** Hands what a socket received to the layer. */
    private final class Receiving implements DatagramListener {
        private final int link;

        Receiving(int link) {
            this.link = link;
        }

        @Override
        public void received(InetSocketAddress from, ByteBuffer datagram) {
            LinkTraffic.OF_NODE.received(link, datagram.remaining());
            layer.received(link, from.getAddress(), datagram, System.nanoTime());
        }

        @Override
        public void tooLong(InetSocketAddress to, int mtuBytes) {
            tell(to, (layer, node) -> layer.tooBig(link, node, mtuBytes, System.nanoTime()));
        }

        @Override
        public void narrow(InetSocketAddress to, int mtuBytes) {
            tell(to, (layer, node) -> layer.narrow(link, node, mtuBytes, System.nanoTime()));
        }

        @Override
        public void refused(InetSocketAddress to) {
            tell(to, (layer, node) -> {
                layer.refused(link, node, System.nanoTime());
                // The ring shortens its timeouts for a reported node, and would not wait for a link failover.
                if (!layer.mayReach(node)) {
                    receiver.refused(node);
                }
            });
        }

        private void tell(InetSocketAddress to, ObjIntConsumer<LinkLayer> what) {
            routes.nodesAt(link, to).forEach(node -> told.add(layer -> what.accept(layer, node)));
        }
    }
}
