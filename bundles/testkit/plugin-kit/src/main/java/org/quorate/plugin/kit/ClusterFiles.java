package org.quorate.plugin.kit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Chooses the addresses of a test cluster, generates its {@code corosync.conf}, and deletes its directory. */
final class ClusterFiles {
    private static final int PORT = 5405;
    private static final int ATTEMPTS = 50;

    private ClusterFiles() {}

    /** Returns free addresses in a random network {@code 127.x.y.0/24}, so that concurrent tests do not collide. */
    static List<String> freeAddresses(int count) throws IOException {
        for (int attempt = 1; ; attempt++) {
            var random = ThreadLocalRandom.current();
            var network = "127." + random.nextInt(1, 255) + "." + random.nextInt(1, 255) + ".";
            var addresses =
                    IntStream.rangeClosed(1, count).mapToObj(id -> network + id).toList();
            try {
                for (var address : addresses) {
                    new DatagramSocket(new InetSocketAddress(address, PORT)).close();
                }
                return addresses;
            } catch (SocketException e) {
                if (attempt == ATTEMPTS) {
                    throw new IOException(
                            "no loopback network is free for UDP port " + PORT + "; check that the interface lo is up"
                                    + " and that no program has bound the port to the wildcard address",
                            e);
                }
            }
        }
    }

    static String configuration(List<String> addresses, String transport) {
        var nodes = new StringBuilder();
        for (int id = 1; id <= addresses.size(); id++) {
            nodes.append("""
                        node {
                            name: n%d
                            nodeid: %d
                            ring0_addr: %s
                        }
                    """.formatted(id, id, addresses.get(id - 1)));
        }
        return """
                totem {
                    version: 2
                    cluster_name: test
                    config_version: 1
                    transport: %s
                    crypto_cipher: none
                    crypto_hash: none
                    seqno_unchanged_const: 1
                }
                nodelist {
                %s}
                quorum {
                    provider: corosync_votequorum
                %s}
                """.formatted(transport, nodes, addresses.size() == 2 ? "    two_node: 1\n" : "");
    }

    static void delete(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
