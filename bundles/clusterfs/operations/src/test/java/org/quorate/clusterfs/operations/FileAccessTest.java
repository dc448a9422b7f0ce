package org.quorate.clusterfs.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Caller;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.TreePath;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class FileAccessTest {
    private final Map<String, byte[]> stored = new HashMap<>();
    private final FileAccess files = new FileAccess(fake(ClusterTree.class, (_, method, arguments) -> {
        var path = arguments == null ? "" : (String) arguments[0];
        var done = CompletableFuture.completedFuture(1L);
        switch (method.getName()) {
            case "maxFileBytes" -> {
                return 4;
            }
            case "has" -> {
                return stored.containsKey(path);
            }
            case "entry" -> {
                if (!stored.containsKey(path)) {
                    throw new TreeException(TreeError.ENOENT, path);
                }
                return new TreeEntry(path.startsWith(".") ? -1 : 1, 0, path, TreeEntry.Kind.FILE, 0, 0, 0, 0);
            }
            case "update" -> {
                var before = stored.getOrDefault(path, new byte[0]);
                var after = ((FileEdit<?>) Objects.requireNonNull(arguments)[1]).apply(before);
                if (!Arrays.equals(before, after)) {
                    stored.put(path, after);
                }
                return true;
            }
            case "create" -> stored.put(path, new byte[0]);
            case "delete" -> stored.remove(path);
            default -> throw new AssertionError(method);
        }
        return done;
    }));

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void aChangeNeedsTheCurrentDigest() throws Exception {
        files.write("a", new byte[0], DigestParameter.ANY, true);
        assertThatThrownBy(() -> files.write("a", new byte[1], DigestParameter.ANY, true))
                .isInstanceOf(OperationException.class);
        var empty = new DigestParameter(Digest.of(new byte[0]));
        files.write("a", new byte[1], empty, false);
        assertThatThrownBy(() -> files.write("a", new byte[2], empty, false)).hasMessageContaining("modified");
        assertThatThrownBy(() -> files.delete("a", empty)).hasMessageContaining("modified");
        assertThat(stored.get("a")).hasSize(1);
        files.delete("a", new DigestParameter(Digest.of(new byte[1])));
        assertThat(stored).isEmpty();
    }

    @Test
    void generatedFilesExistingTargetsAndLargeBodiesAreRefused() throws Exception {
        stored.putAll(Map.of(".debug", new byte[0], "a", new byte[0], "b", new byte[0]));
        assertThatThrownBy(() -> files.write(".debug", new byte[1], DigestParameter.ANY, false))
                .isInstanceOf(OperationException.class);
        assertThatThrownBy(() -> files.rename("a", "b", DigestParameter.ANY)).isInstanceOf(OperationException.class);
        assertThat(files.receive("a", new ByteArrayInputStream(new byte[4]))).hasSize(4);
        assertThatThrownBy(() -> files.receive("a", new ByteArrayInputStream(new byte[5])))
                .hasMessageContaining("at most 4 bytes");
    }

    @Test
    void onlyTextIsReturnedAsText() {
        assertThat(FileReplies.Content.of("\uFEFFa\r\n".getBytes(UTF_8)).content())
                .isEqualTo("\uFEFFa\r\n");
        assertThat(FileReplies.Content.of(new byte[] {'a', (byte) 0xe4}).content())
                .isEqualTo("YeQ=");
        assertThat(FileReplies.Content.of(new byte[1]).encoding()).isEqualTo("base64");
    }

    @ParameterizedTest
    @ValueSource(strings = {"priv", "//priv/x", "nodes/n1/priv/a\nb", "a/../priv", "./priv", ".history/7/priv"})
    void anAuditorCannotListPrivateDirectories(String path) {
        var auditor = fake(Caller.class, (_, _, _) -> false);
        assertThatThrownBy(() -> new TreePath(path).visibleTo(auditor)).isInstanceOf(OperationException.class);
        assertThat(new TreePath("/nodes//private/").visibleTo(auditor)).isEqualTo("nodes/private");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/corosync.conf/",
                "corosync.conf/a",
                "ha//fence.cfg",
                "priv/lock/a",
                "ha/claims/vm:1/n1",
                "priv/leader"
            })
    void guardedPathsCannotBeChanged(String path) {
        assertThatThrownBy(() -> FilePaths.changeable("path", new TreePath(path)))
                .isInstanceOf(OperationException.class);
    }
}
