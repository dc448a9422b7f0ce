package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ipc.Credentials;
import org.quorate.ipc.IpcClient;
import org.quorate.node.NodeIdentity;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeSnapshot;

/** Whatever a client sends, it gets one well-formed reply, and a read-only client neither changes anything nor sees a secret. */
class Pve2FuzzTest {
    private static final Map<String, String> FILES = Map.of(
            ".version",
            "{}",
            ".members",
            "{}",
            ".rrd",
            "",
            ".vmlist",
            "\"100\": { \"node\": \"n1\", \"type\": \"qemu\"",
            "nodes/n1/qemu-server/100.conf",
            "lock: backup\n",
            "priv/token.cfg",
            "secret\n",
            "nodes/n1/priv/key",
            "secret");
    private static final List<String> PIECES = List.of(
            "\0",
            "\0",
            "\0",
            "/",
            "priv",
            "/token.cfg",
            "nodes/n1/",
            "priv/key",
            ".",
            "..",
            "lock",
            "\1",
            "\2",
            "\n",
            "d\0\0\0",
            "\0\0\0\0",
            "\6\1\1",
            "x".repeat(255),
            "\u00ff");

    private final List<ByteBuffer> replies = new ArrayList<>();
    private final TreeSnapshot snapshot = snapshot();
    private int changes;

    private static TreeSnapshot snapshot() {
        var tree = new MemoryTree();
        tree.texts().putAll(FILES);
        return tree.snapshot();
    }

    private <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "reply" -> replies.add((ByteBuffer) arguments[0]);
                    case "credentials" -> new Credentials(1, 0, 0);
                    case "content" -> file(arguments[0]).getBytes(UTF_8);
                    case "entry" ->
                        new TreeEntry(
                                1,
                                0,
                                "",
                                TreeEntry.Kind.FILE,
                                file(arguments[0]).length(),
                                1,
                                0,
                                0);
                    case "snapshot" -> snapshot;
                    case "path", "value" -> Optional.empty();
                    case "put", "log" -> changes++;
                    case "nodes", "newest" -> List.of();
                    default -> throw new AssertionError(method);
                }));
    }

    private static String file(Object path) throws TreeException {
        return Optional.ofNullable(FILES.get(path)).orElseThrow(() -> new TreeException(TreeError.ENOENT, "missing"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void randomRequests(boolean readOnly) {
        var services = new Pve2Session.Services(
                new NodeIdentity(1, "n1"), fake(ClusterTree.class), fake(ClusterStatus.class), fake(ClusterLog.class));
        var session = new Pve2Session(fake(IpcClient.class), services, readOnly);
        var random = new Random(1);
        int secrets = 0;
        for (int i = 0; i < (Boolean.getBoolean("quorate.long") ? 20_000_000 : 300_000); i++) {
            var body = random.ints(random.nextInt(7), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            var request = ByteBuffer.allocate(16 + body.length()).put(16, body.getBytes(ISO_8859_1));
            session.handle(random.nextInt(-1, 15), request);
            var reply = replies.removeFirst();
            if (!replies.isEmpty()
                    || reply.getInt(8) != reply.capacity()
                    || (reply.getInt(16) != 0 && reply.capacity() != 24)) {
                throw new AssertionError("malformed reply to request " + i);
            }
            secrets += new String(reply.array(), UTF_8).contains("secret") ? 1 : 0;
        }
        assertThat(changes == 0).isEqualTo(readOnly);
        assertThat(secrets == 0).isEqualTo(readOnly);
    }
}
