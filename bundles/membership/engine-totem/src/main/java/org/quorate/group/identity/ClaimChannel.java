package org.quorate.group.identity;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.identity.Claim;

/** Exchanges claims on those links that are on Ethernet interfaces. Used by one thread. */
final class ClaimChannel implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ClaimChannel.class.getName());

    /** Addresses can appear late, and interfaces can be replaced. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A flood of frames must not keep the node from starting. */
    private static final int MAX_FRAMES_AT_ONCE = 256;

    /** The identity to claim. Without addresses, the detection is off. */
    record Settings(ClaimCodec codec, List<InetSocketAddress> addresses) {}

    /** Receives an authentic claim, with the sender's MAC address and the link's IP address. */
    interface Receiver {
        void received(Claim claim, String sender, InetSocketAddress link);
    }

    private record Link(InetSocketAddress address, int index) {}

    private Settings settings;
    private List<EthernetAddress> machine = List.of();
    private List<Link> links = List.of();
    private @Nullable PacketSocket socket;
    private long searchDueNanos;
    private boolean refused;

    ClaimChannel(Settings settings, long nowNanos) {
        this.settings = settings;
        searchDueNanos = nowNanos;
    }

    /** Follows the configuration and the interfaces, and returns whether any link can carry claims. */
    boolean refresh(Settings next, long nowNanos) {
        if (!next.equals(settings) || nowNanos - searchDueNanos >= 0) {
            settings = next;
            searchDueNanos = nowNanos + SEARCH_NANOS;
            machine = next.addresses().isEmpty() ? List.of() : EthernetAddress.all();
            links = next.addresses().stream()
                    .flatMap(address -> machine.stream()
                            .filter(own -> own.address().equals(address.getAddress()))
                            .map(own -> new Link(address, own.index())))
                    .toList();
            if (socket == null && !refused && !links.isEmpty()) {
                open();
            }
        }
        return socket != null && !links.isEmpty();
    }

    private void open() {
        try {
            socket = new PacketSocket(ClaimCodec.ETHER_TYPE);
        } catch (IOException e) {
            refused = true;
            LOG.log(
                    Level.INFO,
                    "ring: a clone of this node cannot be detected without a packet socket ({0}); it needs CAP_NET_RAW",
                    e.getMessage());
        }
    }

    void broadcast(Claim claim) {
        for (var link : links) {
            send(link.index(), ClaimCodec.ETHER_TYPE, settings.codec().encode(claim, link.address()));
        }
    }

    /** Makes ARP caches and switches point to this machine. A clone has all its addresses, also the one that the QNetd server sees. */
    void announceAddresses() {
        for (var own : machine) {
            own.announcement().ifPresent(arp -> send(own.index(), EthernetAddress.ARP_TYPE, arp));
        }
    }

    private void send(int index, int etherType, byte[] payload) {
        if (socket != null) {
            socket.broadcast(index, etherType, payload);
        }
    }

    /** Waits for a frame, at most for the timeout. */
    void await(long timeoutNanos) {
        if (socket == null) {
            LockSupport.parkNanos(timeoutNanos);
        } else {
            socket.await((int) Math.ceilDiv(Math.max(0, timeoutNanos), TimeUnit.MILLISECONDS.toNanos(1)));
        }
    }

    /** Passes on the claims that have arrived. A clone on another network of this machine, such as a test bridge, is no rival. */
    void receive(Receiver receiver) {
        for (int i = 0; socket != null && i < MAX_FRAMES_AT_ONCE; i++) {
            var frame = socket.receive().orElse(null);
            if (frame == null) {
                return;
            }
            for (var link : links) {
                if (link.index() == frame.index()) {
                    settings.codec()
                            .decode(frame.payload(), link.address())
                            .ifPresent(claim -> receiver.received(claim, frame.sender(), link.address()));
                }
            }
        }
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.close();
        }
    }
}
