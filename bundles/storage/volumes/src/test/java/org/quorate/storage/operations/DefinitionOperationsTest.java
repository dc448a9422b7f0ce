package org.quorate.storage.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.RootCaller;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.operation.OperationException;
import org.quorate.storage.driver.SecretFiles;

class DefinitionOperationsTest {
    private static final String FOREIGN = "# ours\r\nplugin: far\r\n\ttoken  7\r\n";

    private final MemoryTree tree = new MemoryTree();
    private final Map<String, String> files = tree.texts();
    private final DefinitionOperations operations = new DefinitionOperations(tree);
    private final DirectCalls calls = new DirectCalls(operations);

    DefinitionOperationsTest() {
        files.put("storage.cfg", FOREIGN);
    }

    private static Map<String, Object> san() {
        return Map.of(
                "quorate.storage.type",
                "san",
                "quorate.storage.required",
                List.of("array", "pin"),
                "quorate.storage.optional",
                List.of("port:integer", "mode:thin|thick"),
                "quorate.storage.secrets",
                List.of("pin", "chap"),
                "quorate.storage.content",
                List.of("rootdir", "images"),
                "quorate.storage.shared",
                true);
    }

    private @Nullable Object request(String route, String... parameters) throws InterruptedException {
        return calls.request(new RootCaller(), route, parameters);
    }

    @Test
    void aPasswordStaysOutOfTheFileAndGoesWithItsStorage() throws Exception {
        calls.command("pvesm add cifs smb --server nas --share a --password secret --disable true".split(" "));
        assertThat(files.get("storage.cfg"))
                .startsWith(FOREIGN)
                .contains("\tdisable 1\r\n")
                .doesNotContain("secret");
        assertThat(files).containsEntry("priv/storage/smb.pw", "password=secret\n");
        calls.command("pvesm set smb --password other".split(" "));
        assertThat(files).containsEntry("priv/storage/smb.pw", "password=other\n");
        calls.command("pvesm", "remove", "smb");
        assertThat(files).containsOnlyKeys("storage.cfg");
        assertThatThrownBy(() -> request("GET /storage/smb")).hasMessage("storage 'smb' does not exist");
    }

    @Test
    void aPasswordCannotBeSetAndDeletedAtOnce() throws InterruptedException {
        request("POST /storage", "storage=smb", "type=cifs", "server=nas", "share=a", "password=old");
        assertThatThrownBy(() -> request("PUT /storage/smb", "delete=password", "password=new"))
                .isInstanceOf(OperationException.class);
        assertThat(files).containsEntry("priv/storage/smb.pw", "password=old\n");
    }

    @Test
    void aDefinitionThatCannotWorkIsRefused() {
        assertThatThrownBy(() -> calls.command("pvesm add dir dd --path /srv/d --format qcow3".split(" ")))
                .hasMessageContaining("raw, qcow2, vmdk or subvol");
        assertThatThrownBy(() -> calls.command("pvesm add lvmthin tt --vgname a --thinpool b --shared true".split(" ")))
                .hasMessageContaining("cannot share a thin pool");
        assertThat(files).containsEntry("storage.cfg", FOREIGN);
    }

    @Test
    void aKeyOrTypeWithoutEffectCausesAWarning() throws Exception {
        calls.command("pvesm add dir dump --path /srv/dump --prune-backups keep-last=3".split(" "));
        assertThat(calls.warnings()).isEmpty();
        assertThatThrownBy(() -> calls.command("pvesm set dump --prune-backups keep-lats=3".split(" ")))
                .hasMessageContaining("keep-last");
        calls.command("pvesm set dump --preallocation full".split(" "));
        calls.command("pvesm add zfspool tank --pool tank".split(" "));
        assertThat(calls.warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("'dump': preallocation is not supported"),
                        second -> assertThat(second).contains("zfspool; install a plugin"));
    }

    @Test
    void aStorageOfAnUnknownTypeCanBeChanged() throws InterruptedException {
        var storage = (Map<?, ?>) Objects.requireNonNull(request("GET /storage/far"));
        request("PUT /storage/far", "digest=" + storage.get("digest"), "nodes=n1;n2");
        assertThat(files).containsEntry("storage.cfg", FOREIGN + "\tnodes n1,n2\r\n");
    }

    @Test
    void aDeclaredTypeStatesItsDefaultsAndKeepsItsSecretsPrivate() throws Exception {
        operations.drivers = List.of(san());
        request("POST /storage", "storage=big", "type=san", "array=a1", "pin=first", "chap=two # words");
        request("PUT /storage/big", "pin=second", "delete=shared,content");

        assertThat(files.get("storage.cfg"))
                .startsWith(FOREIGN)
                .contains("shared 1", "content rootdir")
                .doesNotContain("pin", "chap");
        assertThat(files.get("priv/storage/big.secrets")).endsWith("\nchap two # words\npin second\n");
        request("PUT /storage/big", "delete=chap");
        assertThat(files.get("priv/storage/big.secrets")).doesNotContain("chap");

        var before = Map.copyOf(files);
        for (var key : List.of(
                "array=a2",
                "port=x",
                "mode=fat",
                "prot=1",
                "content=iso",
                "shared=no",
                "pin=",
                "delete=pin",
                "pin=a\nb",
                "password=a")) {
            assertThatThrownBy(() -> request("PUT /storage/big", key)).as(key).isInstanceOf(OperationException.class);
        }
        assertThatThrownBy(() -> calls.command("pvesm add san other --array a1".split(" ")))
                .hasMessageContaining("pin: is required");
        assertThat(files).isEqualTo(before);
    }

    @Test
    void aNodeWithoutThePluginChangesOnlyThePlacement() throws Exception {
        operations.drivers = List.of(san());
        request("POST /storage", "storage=big", "type=san", "array=a1", "pin=first");
        var before = Map.copyOf(files);
        operations.drivers = List.of();

        for (var key : List.of("--chap=a", "--shared=0", "--delete=array")) {
            assertThatThrownBy(() -> calls.command("pvesm", "set", "big", key))
                    .hasMessageContaining("on a node with the plugin");
        }
        request("PUT /storage/big", "disable=1");
        request("PUT /storage/big", "delete=disable");
        assertThat(files).isEqualTo(before);
        request("DELETE /storage/big");
        assertThat(files).containsOnlyKeys("storage.cfg");
    }

    @Test
    void aSecretThatWasWrittenByHandIsHiddenAndMovesWhenItIsSet() throws Exception {
        operations.drivers = List.of(Map.of("quorate.storage.type", "plugin", "quorate.storage.secrets", "token"));
        assertThat(String.valueOf(request("GET /storage/far"))).doesNotContain("token");
        request("PUT /storage/far", "token=8");
        assertThat(files.get("storage.cfg")).doesNotContain("token");
        assertThat(files.get("priv/storage/far.secrets")).contains("token 8");
    }

    @Test
    void aDriverWithoutADeclarationTakesAnyKeyAndHoldsImages() throws Exception {
        operations.drivers = List.of(Map.of("quorate.storage.type", "old"));
        request("POST /storage", "storage=aged", "type=old", "any=thing", "password=hidden");
        assertThat(String.valueOf(request("GET /storage/aged"))).contains("any=thing", "content=images");
        assertThat(files.get("storage.cfg")).doesNotContain("hidden");
        assertThat(files).containsEntry("priv/storage/aged.pw", "hidden\n");
    }

    @Test
    void secretsAreReadAfterAnEditOnWindows() {
        assertThat(SecretFiles.parse("\uFEFFpin\t1 2\r\n\r\n # note\r\n".getBytes(UTF_8)))
                .isEqualTo(Map.of("pin", "1 2"));
    }

    @Test
    void aRefusedChangeWritesNothing() {
        assertThatThrownBy(() -> request("PUT /storage/far", "digest=00", "disable=1"))
                .hasMessageContaining("another digest");
        for (var key : List.of("path=/other", "disabled=1", "content=isos", "password=a")) {
            assertThatThrownBy(() -> request("PUT /storage/local", key)).as(key).isInstanceOf(OperationException.class);
        }
        assertThatThrownBy(() -> calls.command("pvesm", "set", "local", "--bwlimit=1\n\ndir: more"))
                .hasMessageContaining("bwlimit: must be one line");
        assertThatThrownBy(() -> calls.command("pvesm", "set", "local")).hasMessageContaining("no change is given");
        assertThatThrownBy(() -> calls.command("pvesm", "add", "dir", "far", "--path=/a"))
                .hasMessageContainingAll("already exists", "already defined");
        assertThatThrownBy(() -> calls.command("pvesm", "add", "dir", "near", "--disable"))
                .hasMessageContaining("path: is required");
        assertThat(files).isEqualTo(Map.of("storage.cfg", FOREIGN));
    }

    @Test
    void aKeyringIsAFileInACommandAndTextInARequest(@TempDir Path directory) throws Exception {
        var keyring = "[client.admin]\n\tkey = AQ" + "+".repeat(36) + "==\n";
        var file = Files.writeString(directory.resolve("keyring"), "\uFEFF" + keyring.replace("\n", "\r\n"));
        calls.command("pvesm", "add", "rbd", "ceph", "--monhost", "a b", "--keyring", file.toString());
        assertThat(files).containsEntry("priv/ceph/ceph.keyring", keyring);
        assertThat(files.get("storage.cfg") + request("GET /storage/ceph")).doesNotContain("key");
        assertThatThrownBy(() -> request("PUT /storage/ceph", "keyring=" + file))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        e -> assertThat(e.errors().get("keyring")).contains("no valid key"));
        assertThatThrownBy(() -> calls.command("pvesm", "set", "ceph", "--keyring", keyring))
                .hasMessageContaining("absolute path")
                .hasMessageNotContaining("AQ");
        request("PUT /storage/ceph", "delete=keyring");
        assertThat(files).containsOnlyKeys("storage.cfg");
        request("PUT /storage/ceph", "keyring=" + keyring);
        assertThat(files).containsEntry("priv/ceph/ceph.keyring", keyring);
        calls.command("pvesm", "remove", "ceph");
        assertThat(files).containsOnlyKeys("storage.cfg");
    }

    @Test
    void aDirectoryTakesTheDefaultsOfProxmox() throws InterruptedException {
        request(
                "POST /storage",
                "storage=new",
                "type=dir",
                "path=/a",
                "create-base-path=yes",
                "create-subdirs=yes",
                "is_mountpoint=no",
                "mkdir=yes",
                "preallocation=metadata",
                "snapshot-as-volume-chain=0");
        assertThat(files.get("storage.cfg")).contains("dir: new", "mkdir 1");
    }
}
