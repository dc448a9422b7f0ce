package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.codec.digest.Crypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cloud-init drives and hook scripts. */
class ProvisioningTest {
    private static final String DRIVE = "local:100/vm-100-cloudinit.raw";

    private final TestNode node;

    ProvisioningTest(@TempDir Path directory) throws IOException {
        node = new TestNode(directory);
    }

    @Test
    void repeatingTheCloudInitSettingsChangesNothing() throws Exception {
        assertThat(node.create(ROOT, "qemu", 100, "ide2=local:cloudinit", "cipassword=secret", "protection=1"))
                .isEqualTo("OK");
        var first = node.config(100);
        var hash = first.replaceAll("(?s).*cipassword: (\\S+).*", "$1");
        assertThat(Crypt.crypt("secret", hash)).isEqualTo(hash);
        assertThat(first).contains(DRIVE + ",media=cdrom\n").doesNotContain("boot");
        for (var password : List.of("secret", hash, "**********")) {
            node.set(ROOT, 100, "ide2=local:cloudinit", "cipassword=" + password);
            assertThat(node.config(100)).isEqualTo(first);
        }
        node.set(ROOT, 100, "cipassword=other");
        assertThat(node.config(100)).doesNotContain(hash, "other");
    }

    @Test
    void theDriveIsAllocatedWhereItIsMissingAndDeletedWithItsKey() throws Exception {
        node.vm(100, "ide2: " + DRIVE + ",media=cdrom");
        node.volumes.existing.clear();
        node.volumes.unmounted.add("local");
        assertThat(node.power(100, "start")).contains("not mounted");
        assertThat(node.volumes.existing).isEmpty();
        node.volumes.unmounted.clear();
        assertThat(node.power(100, "start")).isEqualTo("OK");
        assertThatThrownBy(() -> node.create(ROOT, "qemu", 101, "ide2=" + DRIVE))
                .hasMessageContaining("another guest");
        node.power(100, "stop");
        node.set(ROOT, 100, "delete=ide2");
        assertThat(node.config(100)).isBlank();
        assertThat(node.volumes.existing).isEmpty();
    }

    @Test
    void aHookScriptRunsInEachPhaseAndCanPreventOnlyTheStart() throws Exception {
        node.vm(100, "name: a");
        var script =
                node.volumes.write("local:snippets/hook", "#!/bin/sh\necho $1; test $2 = pre-start\n".getBytes(UTF_8));
        assertThatThrownBy(() -> node.set(ROOT, 100, "hookscript=local:snippets/hook"))
                .hasMessageContaining("chmod +x");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        assertThatThrownBy(() -> node.set(TestNode.user("*"), 100, "hookscript=local:snippets/hook"))
                .hasMessageContaining("only root@pam");
        node.set(ROOT, 100, "hookscript=local:snippets/hook");
        assertThat(List.of(node.power(100, "start"), node.power(100, "stop"))).containsOnly("OK");
        assertThat(node.taskLog)
                .containsSubsequence("pre-start: 100", "post-start: 100", "pre-stop: 100", "post-stop: 100");
        Files.writeString(script, "#!/bin/sh\nexit 3\n");
        assertThat(node.power(100, "start")).endsWith("failed in pre-start: exit status 3");
        assertThat(node.runtime.guests).isEmpty();
    }
}
