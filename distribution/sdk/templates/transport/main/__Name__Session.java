package __package__;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Sends and receives frames through one UDP socket. Only wakeup and links are called from several threads. */
final class __Name__Session implements TransportSession {
    /** During a swap, the previous transport still has the configured port. This one therefore needs its own. */
    static final int PORT_OFFSET = 100;

    private static final int MAX_FRAME_BYTES = 65536;
    private static final int BATCH = 32;

    private volatile Map<Integer, InetSocketAddress> nodes = Map.of();
    private final Set<InetAddress> listed = new HashSet<>();
    private final int local;
    private final FrameReceiver receiver;
    private final DatagramChannel channel;
    private final Selector selector;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_FRAME_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    __Name__Session(TransportSettings settings, FrameReceiver receiver) throws IOException {
        setNodes(settings);
        this.local = settings.localNodeId();
        this.receiver = receiver;
        this.selector = Selector.open();
        this.channel = DatagramChannel.open();
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ);
        try {
            channel.bind(nodes.get(local));
        } catch (IOException e) {
            close();
            throw new IOException(nodes.get(local) + ": " + e.getMessage() + "; stop the program that uses this port", e);
        }
    }

    static boolean supports(TransportSettings settings) {
        return settings.encryption().isEmpty()
                && settings.local().addresses().keySet().equals(Set.of(0));
    }

    /** Returns null for a node without link 0. */
    private static InetSocketAddress address(TransportSettings.Node node) {
        var configured = node.addresses().get(0);
        return configured == null
                ? null
                : new InetSocketAddress(configured.getAddress(), configured.getPort() + PORT_OFFSET);
    }

    private void setNodes(TransportSettings settings) {
        var next = new TreeMap<Integer, InetSocketAddress>();
        listed.clear();
        for (var node : settings.nodes()) {
            var address = address(node);
            if (address != null) {
                next.put(node.nodeId(), address);
                listed.add(address.getAddress());
            }
        }
        nodes = next;
    }

    @Override
    public boolean canUpdate(TransportSettings next) {
        return supports(next) && Objects.equals(address(next.local()), nodes.get(local));
    }

    @Override
    public void update(TransportSettings next) {
        setNodes(next);
    }

    @Override
    public void receive(long timeoutNanos) {
        try {
            if (timeoutNanos == 0) {
                selector.selectNow();
            } else {
                selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNanos)));
            }
            selector.selectedKeys().clear();
            for (int i = 0; i < BATCH; i++) {
                buffer.clear();
                var sender = (InetSocketAddress) channel.receive(buffer);
                if (sender == null) {
                    return;
                }
                buffer.flip();
                if (!listed.contains(sender.getAddress())) {
                    receiver.dropped(FrameReceiver.Drop.UNLISTED);
                } else if (!buffer.hasRemaining()) {
                    receiver.dropped(FrameReceiver.Drop.SIZE);
                } else {
                    receiver.received(buffer);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void send(int nodeId, ByteBuffer frame) {
        var address = nodes.get(nodeId);
        if (address != null) {
            send(address, frame);
        }
    }

    @Override
    public void broadcast(ByteBuffer frame) {
        nodes.forEach((node, address) -> {
            if (node != local) {
                send(address, frame.duplicate());
            }
        });
    }

    private void send(InetSocketAddress address, ByteBuffer frame) {
        try {
            channel.send(frame, address);
        } catch (IOException _) {
            // The frame is lost, as it could be on the network. The ring retransmits it.
        }
    }

    @Override
    public void flush() {
        // send does not buffer.
    }

    @Override
    public void wakeup() {
        selector.wakeup();
    }

    @Override
    public List<LinkStatus> links() {
        return nodes.entrySet().stream()
                .map(node -> new LinkStatus(
                        0, node.getKey(), node.getValue().getAddress().getHostAddress(), node.getKey() == local))
                .toList();
    }

    @Override
    public void close() {
        try {
            channel.close();
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
