package org.quorate.plugins.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.support.Sha256;

class TransfersTest {
    private static final int CHUNKS = 8;

    @TempDir
    Path directory;

    private final List<JarStore> stores = new ArrayList<>();
    private final List<Transfers> nodes = new ArrayList<>();
    private final ArrayDeque<Runnable> network = new ArrayDeque<>();
    private final Random random = new Random(1);
    private final byte[] content = new byte[CHUNKS * Transfers.CHUNK_BYTES - 7];
    private Set<Artifact> needed = Set.of();
    private String digest = "";
    private long now;
    private int chunksSent;
    private double loss;
    private boolean corrupt;

    @BeforeEach
    void giveTheFirstNodeAJar() throws IOException {
        var sender = new Transfers.Sender() {
            @Override
            public void request(Transfers.ChunkId chunk, int source) {
                network.add(() -> nodes.get(source).serve(now, chunk));
            }

            @Override
            public void chunk(Transfers.ChunkId chunk, byte[] data) {
                chunksSent++;
                data[0] = (byte) (corrupt ? ~data[0] : data[0]);
                nodes.forEach(node -> network.add(() -> node.received(now, chunk, data)));
            }
        };
        for (int node = 0; node < 3; node++) {
            stores.add(new JarStore(directory.resolve("n" + node)));
            nodes.add(new Transfers(stores.getLast(), sender));
        }
        random.nextBytes(content);
        var file = Files.write(stores.getFirst().createPartial(), content);
        digest = Sha256.hex(file);
        stores.getFirst().add(file, digest);
        needed = Set.of(new Artifact("1.0.0", digest, content.length));
    }

    private void exchange() {
        now += Transfers.RETRY_MILLIS;
        nodes.forEach(node -> node.fetch(
                now,
                needed,
                _ -> IntStream.range(0, 3)
                        .filter(id -> stores.get(id).has(digest))
                        .boxed()
                        .toList()));
        while (!network.isEmpty()) {
            var message = network.remove();
            if (random.nextDouble() >= loss) {
                message.run();
            }
        }
    }

    private void assertEventuallyComplete() {
        for (int i = 0; i < 100; i++) {
            exchange();
        }
        stores.forEach(store -> assertThat(store.path(digest)).hasBinaryContent(content));
    }

    @Test
    void nodesShareOneTransfer() {
        assertEventuallyComplete();
        assertThat(chunksSent).isEqualTo(CHUNKS);
    }

    @Test
    void lostMessagesAreRequestedAgain() {
        loss = 0.3;
        assertEventuallyComplete();
    }

    @Test
    void aCorruptTransferIsDiscardedAndRepeated() {
        corrupt = true;
        exchange();
        assertThat(nodes.get(1).problem(digest)).get().asString().contains("does not have the SHA-256 digest");
        assertThat(directory.resolve("n1")).isEmptyDirectory();
        corrupt = false;
        assertEventuallyComplete();
        assertThat(nodes.get(1).problem(digest)).isEmpty();
    }

    @Test
    void aDamagedJarIsNotServed() throws IOException {
        Files.writeString(stores.getFirst().path(digest), "damaged");
        exchange();
        assertThat(chunksSent).isZero();
        assertThat(stores.getFirst().digests()).isEmpty();
    }

    @Test
    void aCancelledDownloadLeavesNoFile() {
        loss = 1;
        exchange();
        nodes.get(1).received(now, new Transfers.ChunkId(digest, 0), new byte[Transfers.CHUNK_BYTES]);
        assertThat(directory.resolve("n1")).isNotEmptyDirectory();
        needed = Set.of();
        exchange();
        assertThat(directory.resolve("n1")).isEmptyDirectory();
    }

    @Test
    void anEndlessUploadIsRefused() {
        var endless = new InputStream() {
            @Override
            public int read() {
                return 0;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                return length;
            }
        };
        assertThatThrownBy(() -> JarStore.receive(endless, directory.resolve("upload")))
                .hasMessageContaining("maximum of 64 MiB");
    }
}
