package org.quorate.rest.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;

class StorageResourceTest {
    private static final String FOREIGN = "# ours\r\nplugin: far\r\n\ttoken  7\r\n";
    private static final UpdateParameters PLAIN = UpdateParameters.of(null, null);

    private final Map<String, String> files = new HashMap<>(Map.of("storage.cfg", FOREIGN));
    private final StorageResource resource = new StorageResource((ClusterTree) Proxy.newProxyInstance(
            ClusterTree.class.getClassLoader(), new Class<?>[] {ClusterTree.class}, (_, method, arguments) -> {
                var path = (String) arguments[0];
                var content = files.getOrDefault(path, "").getBytes(UTF_8);
                return switch (method.getName()) {
                    case "update" ->
                        files.put(path, new String(((FileEdit<?>) arguments[1]).apply(content), UTF_8)) != null;
                    case "has" -> files.containsKey(path);
                    case "delete" -> CompletableFuture.completedFuture(files.remove(path));
                    default -> content;
                };
            }));

    @Test
    void aPasswordStaysOutOfTheFileAndGoesWithItsStorage() throws InterruptedException {
        resource.create(
                "smb",
                "cifs",
                OpenParameters.of(Map.of("server", "nas", "share", "a", "password", "secret", "disable", "true")));
        assertThat(files.get("storage.cfg"))
                .startsWith(FOREIGN)
                .contains("\tdisable 1\r\n")
                .doesNotContain("secret");
        assertThat(files).containsEntry("priv/storage/smb.pw", "password=secret\n");
        resource.delete("smb", new DigestParameter());
        assertThat(files).containsOnlyKeys("storage.cfg");
        assertThatThrownBy(() -> resource.read("smb")).hasMessage("storage 'smb' does not exist");
    }

    @Test
    void aPasswordCannotBeSetAndDeletedAtOnce() throws InterruptedException {
        resource.create("smb", "cifs", OpenParameters.of(Map.of("server", "nas", "share", "a", "password", "old")));
        assertThatThrownBy(() -> resource.update(
                        "smb", UpdateParameters.of(null, "password"), OpenParameters.of(Map.of("password", "new"))))
                .isInstanceOf(ApiException.class);
        assertThat(files).containsEntry("priv/storage/smb.pw", "password=old\n");
    }

    @Test
    void aStorageOfAnUnknownTypeCanBeChanged() throws InterruptedException {
        resource.update(
                "far",
                UpdateParameters.of(resource.read("far").digest(), null),
                OpenParameters.of(Map.of("nodes", "n1;n2")));
        assertThat(files).containsEntry("storage.cfg", FOREIGN + "\tnodes n1,n2\r\n");
    }

    @Test
    void aRefusedChangeWritesNothing() {
        var disable = OpenParameters.of(Map.of("disable", "1"));
        assertThatThrownBy(() -> resource.update("far", UpdateParameters.of("00", null), disable))
                .hasMessageContaining("another digest");
        for (var keys : List.of(
                Map.of("path", "/other"),
                Map.of("disabled", "1"),
                Map.of("content", "isos"),
                Map.of("password", "a"))) {
            assertThatThrownBy(() -> resource.update("local", PLAIN, OpenParameters.of(keys)))
                    .as("%s", keys)
                    .isInstanceOf(ApiException.class);
        }
        assertThatThrownBy(
                        () -> resource.update("local", PLAIN, OpenParameters.of(Map.of("bwlimit", "1\n\ndir: more"))))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.getResponse().getEntity())
                                .asString()
                                .contains("bwlimit=must be one line"));
        assertThatThrownBy(() -> resource.create("far", "dir", OpenParameters.of(Map.of("path", "/a"))))
                .isInstanceOf(ApiException.class);
        assertThatThrownBy(() -> resource.create("near", "dir", disable)).isInstanceOf(ApiException.class);
        assertThat(files).isEqualTo(Map.of("storage.cfg", FOREIGN));
    }
}
