package org.quorate.transport.kit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.quorate.spi.transport.Encryption;
import org.quorate.spi.transport.TransportSettings;

/** Provides test nodes on private loopback networks, with ports chosen by the system. Node ids start at 1. */
public final class TestNodes {
    private static final int LINK_STEP = 10;
    private static final int TOKEN_MILLIS = 1000;
    private static final int ATTEMPTS = 100;

    private final List<TransportSettings.Node> nodes = new ArrayList<>();

    /**
     * Creates {@code count} nodes with {@code links} links each.
     *
     * @throws IOException if no free ports are found
     */
    public TestNodes(int count, int links) throws IOException {
        var random = ThreadLocalRandom.current();
        var network = "127." + random.nextInt(1, 255) + "." + random.nextInt(255) + ".";
        var ports = new ArrayList<Integer>();
        for (int link = 0; link < links; link++) {
            ports.add(freePort(network + 1));
        }
        for (int id = 1; id <= count; id++) {
            var addresses = new TreeMap<Integer, InetSocketAddress>();
            for (int link = 0; link < links; link++) {
                var address = InetAddress.getByName(network + (id + LINK_STEP * link));
                addresses.put(link, new InetSocketAddress(address, ports.get(link)));
            }
            nodes.add(new TransportSettings.Node(id, "n" + id, addresses));
        }
    }

    private TestNodes(List<TransportSettings.Node> some) {
        nodes.addAll(some);
    }

    /** Returns the first {@code count} nodes. */
    public TestNodes first(int count) {
        return new TestNodes(nodes.subList(0, count));
    }

    /** Returns a free port whose predecessor is also free, because some transports send from that port. */
    private static int freePort(String address) throws IOException {
        for (int i = 0; i < ATTEMPTS; i++) {
            try (var probe = new DatagramSocket(new InetSocketAddress(address, 0));
                    var _ = new DatagramSocket(new InetSocketAddress(address, probe.getLocalPort() - 1))) {
                return probe.getLocalPort();
            } catch (SocketException _) {
                // the one before is in use; the system chooses another one
            }
        }
        throw new IOException("cannot find two free ports on " + address);
    }

    /** Returns all nodes. */
    public List<TransportSettings.Node> all() {
        return nodes;
    }

    /** Returns the address on which a node receives on a link. */
    public InetSocketAddress address(int id, int link) {
        return Objects.requireNonNull(nodes.get(id - 1).addresses().get(link));
    }

    /** Returns the settings for a session of the given node. */
    public TransportSettings settings(
            int id, int netMtuBytes, Optional<Encryption> encryption, Map<String, String> options) {
        return new TransportSettings(id, nodes, netMtuBytes, TOKEN_MILLIS, "passive", encryption, options);
    }
}
