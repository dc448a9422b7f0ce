package org.quorate.integration.corosync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/** Real corosync nodes and one Quorate node over knet, and what each of them says of its links. */
abstract class KnetCheckpoints {
    /** {@code -Dquorate.long=true}: more of the same. */
    static final boolean LONG = Boolean.getBoolean("quorate.long");

    static final String KNET = "transport: knet";
    static final String ENCRYPTED = KNET + "\n  crypto_cipher: aes256\n  crypto_hash: sha256";

    static final int OURS = 2;
    static final int PORT = 5405;
    static final int KEY_BYTES = 256;

    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    MixedCluster cluster(String totem, int links) throws IOException {
        return cluster(totem, links, 3, key(KEY_BYTES));
    }

    MixedCluster cluster(String totem, int links, int nodes, byte[] key) throws IOException {
        var cluster = new MixedCluster(folder, nodes, OURS);
        writeKey(key);
        cluster.configure(withKey(cluster.configuration(), totem, links));
        return cluster;
    }

    Configuration withKey(Configuration configuration, String totem, int links) {
        return configuration.withTotem(totem + "\n  keyfile: " + folder.resolve("authkey"), links);
    }

    void writeKey(byte[] key) throws IOException {
        var file = folder.resolve("authkey");
        Files.deleteIfExists(file);
        Files.write(file, key);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
    }

    /** The longer one begins otherwise. */
    static byte[] key(int bytes) {
        var key = new byte[bytes];
        new Random(bytes).nextBytes(key);
        return key;
    }

    static String section(int link, String lines) {
        return "\n  interface {\n    linknumber: " + link + lines + "\n  }";
    }

    /** No link is down because nobody answers. */
    static String patient() {
        return section(0, "\n    knet_ping_interval: 200\n    knet_ping_timeout: 120000");
    }

    /** A packet that arrives at our node from another is counted as something that was dropped. */
    void assertCounted(MixedCluster cluster, int from, String kind, byte[] packet) throws IOException {
        var counter = "rx_msg_dropped_" + kind;
        long before = cluster.ours().counter(counter);
        var file = Files.write(folder.resolve("packet"), packet);
        Await.until(
                kind,
                () -> { // a datagram can be lost, so as many are sent as it takes
                    cluster.network().send(from, OURS, PORT, file);
                    return cluster.ours().counter(counter) > before;
                });
    }

    /** What corosync knows of one of its links to our node. */
    static long statistic(CorosyncNode real, int link, String key) {
        return real.statistic("stats.knet.node" + OURS + ".link" + link + "." + key);
    }

    /** What our node says of one of its links. */
    static String link(MixedCluster cluster, int link, Node node) throws IOException, InterruptedException {
        return cluster.ours()
                .shell("ring:links")
                .output()
                .lines()
                .filter(line -> line.matches(link + " +" + node.id() + " .*"))
                .findFirst()
                .orElse("");
    }

    /** Of our node, and of a real one. */
    static boolean allConnected(MixedCluster cluster) throws IOException, InterruptedException {
        return !cluster.ours().shell("ring:links").output().contains("disconnected")
                && !cluster.real(0).ask("corosync-cfgtool", "-s").output().contains("disconnected");
    }
}
