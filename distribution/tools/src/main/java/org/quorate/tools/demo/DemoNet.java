package org.quorate.tools.demo;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.random.RandomGenerator;
import org.quorate.launcher.StartException;

/** The loopback network {@code 127.x.y.0/24} of one demo. Node 1 has host number 1. */
public record DemoNet(int x, int y) {
    /** The default port of corosync. */
    public static final int PORT = 5405;

    /** Few of the 64000 networks are ever in use, so this many failures indicate another problem. */
    private static final int ATTEMPTS = 50;

    /** Selects a free network at random, so that concurrent demos do not collide. */
    public static DemoNet free(int nodes, RandomGenerator random) throws StartException {
        String last = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var net = new DemoNet(random.nextInt(1, 255), random.nextInt(1, 255));
            try {
                net.bindAll(nodes);
                return net;
            } catch (IOException e) {
                last = net + ": " + e.getMessage();
            }
        }
        throw StartException.environment("no loopback network is free for UDP port " + PORT + " (" + last
                + "); check that the interface lo is up");
    }

    /** Returns the address of a node, numbered from 1. */
    public String address(int node) {
        return "127." + x + "." + y + "." + node;
    }

    private void bindAll(int nodes) throws IOException {
        for (int node = 1; node <= nodes; node++) {
            try (var socket = new DatagramSocket(null)) {
                socket.setReuseAddress(false);
                socket.bind(new InetSocketAddress(InetAddress.getByName(address(node)), PORT));
            }
        }
    }

    @Override
    public String toString() {
        return "127." + x + "." + y + ".0/24";
    }
}
