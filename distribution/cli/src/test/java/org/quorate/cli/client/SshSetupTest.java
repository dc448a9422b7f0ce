package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The changes of {@code pvecm sshsetup} on plain directories. */
class SshSetupTest implements SshSetup.Machine {
    private static final String ADMIN = "from=\"10.0.0.9\" ssh-ed25519 ADMIN ann@laptop";

    @TempDir
    Path root;

    private boolean reloadFails;

    @BeforeEach
    void installServer() throws IOException {
        put("ssh/ssh_host_ed25519_key.pub", "ssh-ed25519 HOST\n");
        put("ssh/sshd_config", "Include /etc/ssh/sshd_config.d/*.conf\n");
    }

    @Override
    public void generateKey(Path file) throws IOException {
        Files.writeString(Path.of(file + ".pub"), "ssh-ed25519 USER\n");
    }

    @Override
    public void publishKeys() throws IOException {
        put("pve/priv/authorized_keys", "ssh-ed25519 USER root@n1\n");
        put("pve/local/ssh_known_hosts", "n1 ssh-ed25519 HOST\n");
    }

    @Override
    public void reloadServer() throws IOException {
        if (reloadFails) {
            throw new IOException("reload failed");
        }
    }

    private void put(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private SshSetup setup() {
        return new SshSetup(root.resolve("user"), root.resolve("ssh"), root.resolve("pve"), this);
    }

    private void apply(boolean passwordLogin) throws Exception {
        for (var step : setup().plan(passwordLogin)) {
            step.action().run();
        }
    }

    @Test
    void planningChangesNothingAndASecondRunHasNoSteps() throws Exception {
        assertThat(setup().plan(true)).hasSize(5);
        assertThat(root.resolve("user")).doesNotExist();
        apply(true);
        assertThat(root.resolve("ssh/sshd_config.d/quorate-root-login.conf"))
                .content()
                .contains("PermitRootLogin yes");
        assertThat(setup().plan(true)).isEmpty();
    }

    @Test
    void existingKeysAndSettingsAreKept() throws Exception {
        put("user/authorized_keys", ADMIN);
        put("user/config", "Host backup\n  Port 2222");
        apply(false);
        assertThat(root.resolve("user/authorized_keys"))
                .isSymbolicLink()
                .hasContent("ssh-ed25519 USER root@n1\n" + ADMIN);
        assertThat(root.resolve("user/authorized_keys2")).hasContent(ADMIN);
        assertThat(root.resolve("user/config"))
                .content()
                .startsWith("Host backup\n  Port 2222\n")
                .contains("Host *\n    Ciphers ^aes");
        assertThat(root.resolve("ssh/sshd_config.d")).doesNotExist();
    }

    @Test
    void aFailedStepIsPlannedAgain() throws Exception {
        reloadFails = true;
        assertThatThrownBy(() -> apply(true)).hasMessage("reload failed");
        assertThat(setup().plan(true))
                .singleElement()
                .satisfies(step -> assertThat(step.description()).contains("reload sshd"));
    }

    @Test
    void aServerThatWouldIgnoreTheSettingIsReported() throws Exception {
        Files.writeString(root.resolve("ssh/sshd_config"), "#Include /etc/ssh/sshd_config.d/*.conf\n");
        assertThatThrownBy(() -> setup().plan(true)).hasMessageContaining("--no-password-login");
        Files.delete(root.resolve("ssh/ssh_host_ed25519_key.pub"));
        assertThatThrownBy(() -> setup().plan(false)).hasMessageContaining("install openssh-server");
    }
}
