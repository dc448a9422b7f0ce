package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ipc.Messages;

/** Whatever a client sends, a session does not throw, and sends at most one well-formed reply. */
@Tag("slow")
class RequestFuzzTest {
    private static final int[] SIZES = {16, 24, 32, 40, 56, 152, 160, 168, 280, 288, 296, 304, 2000};

    @ParameterizedTest
    @ValueSource(strings = {"cpg", "quorum", "votequorum", "cmap", "cfg"})
    void randomRequests(String service) throws InterruptedException {
        var succeeded = new HashSet<Integer>();
        for (int seed = 0; seed < (Boolean.getBoolean("quorate.long") ? 20_000 : 200); seed++) {
            var random = new Random(seed);
            var node = new FakeNode();
            var client = new RecordingClient();
            var session = switch (service) {
                case "cpg" -> new CpgSession(client, node, node.view);
                case "quorum" -> new QuorumSession(client, node.view, () -> Optional.of(node));
                case "votequorum" -> new VotequorumSession(client, node.view, () -> Optional.of(node));
                case "cmap" -> new CmapSession(client, node.map, node.keys);
                default -> new CfgSession(client, node, new ShutdownVote(Duration.ZERO));
            };
            for (int step = 0; step < 200; step++) {
                var request = request(random);
                client.disconnected = false;
                boolean handled = session.handle(request.getInt(0), request);
                boolean silent = !handled || (service.equals("cpg") && request.getInt(0) == 2);
                assertThat(client.replies).as("seed %d", seed).hasSize(silent ? 0 : 1);
                if (!silent && client.replies.element().getInt(16) == 1) {
                    succeeded.add(request.getInt(0));
                }
                client.events.drainTo(client.replies);
                assertThat(client.replies)
                        .allMatch(message ->
                                message.getInt(8) == message.capacity() && message.capacity() <= Messages.MAX_BYTES);
                client.replies.clear();
            }
            session.close();
            assertThat(node.groups).isEmpty();
        }
        assertThat(succeeded).as("the requests that got past all checks").hasSizeGreaterThanOrEqualTo(4);
    }

    /** Mostly small numbers, which pass the checks of lengths and handles. */
    private static ByteBuffer request(Random random) {
        var request = RecordingClient.request(
                random.nextInt(-1, 14), SIZES[random.nextInt(SIZES.length)] + random.nextInt(3));
        for (int at = 16; at + 4 <= request.limit(); at += 4) {
            request.putInt(
                    at,
                    switch (random.nextInt(at % 8 == 0 ? 8 : 40)) {
                        case 0 -> random.nextInt();
                        case 1 -> random.nextInt(-2, 300);
                        case 2, 3, 4, 5 -> random.nextInt(at % 8 == 0 ? 13 : 1);
                        default -> 0;
                    });
        }
        if (request.limit() >= 24 && random.nextInt(4) == 0) {
            request.putInt(20, 1); // this node's ID
        }
        if (request.limit() >= 280 && random.nextBoolean()) {
            request.putInt(16, 3).put(24, ("k." + random.nextInt(3)).getBytes(UTF_8));
        }
        return request;
    }
}
