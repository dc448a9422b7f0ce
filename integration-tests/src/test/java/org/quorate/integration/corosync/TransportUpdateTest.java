package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.NewerBundle;

/** The bundle of the transport is updated in place, node by node, while all nodes send. */
@Tag("system")
@Tag("safety")
class TransportUpdateTest {
    private static final String BUNDLE = "org.quorate.transport.knet";
    private static final int NODES = 3;

    /** Corosync's default. The test checks that an update does not interrupt the ring for this long. */
    private static final int TOKEN_MILLIS = 3000;

    private static final int MESSAGES = 500;
    private static final int SIZE_BYTES = 2000;
    private static final int KEY_BYTES = 256;

    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    @Test
    void theRingStaysAndNothingIsLostDoubledOrReordered() throws Exception {
        var newer = NewerBundle.of(BUNDLE, folder.resolve("newer.jar"));
        try (var cluster = new EngineCluster(folder, Collections.nCopies(NODES, EngineCluster.Engine.TOTEM))) {
            cluster.configure(
                    Configuration.of(cluster.network()).withTotem(totem(), 1).withToken(TOKEN_MILLIS));
            cluster.whole();
            var refused = cluster.node(1).shell("bundle:update " + BUNDLE + " /nowhere.jar");
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.output()).contains("cannot read /nowhere.jar");
            var ring = cluster.node(1).status("ring");
            long gathers = cluster.node(1).counter("gather_entered");
            try (var tour = cluster.tour("update");
                    var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                tour.mark(tour.all().getFirst());
                for (var node : cluster.nodes()) {
                    var updated = threads.submit(() -> node.shell("bundle:update " + BUNDLE + " " + newer));
                    while (!updated.isDone()) {
                        tour.allSend(MESSAGES, SIZE_BYTES);
                        tour.assertSame((long) NODES * MESSAGES);
                    }
                    assertThat(updated.get().exitCode())
                            .as(updated.get().output())
                            .isZero();
                    assertThat(node.shell("transport:list").output()).contains(BUNDLE + " " + NewerBundle.VERSION);
                }
                tour.allSend(MESSAGES, SIZE_BYTES);
                tour.assertSame((long) NODES * MESSAGES);
            }
            assertThat(cluster.node(1).status("ring")).isEqualTo(ring);
            assertThat(cluster.node(1).counter("gather_entered")).isEqualTo(gathers);
        }
    }

    private String totem() throws IOException {
        var key = new byte[KEY_BYTES];
        new Random(1).nextBytes(key);
        return "transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n  keyfile: "
                + Files.write(folder.resolve("authkey"), key);
    }
}
