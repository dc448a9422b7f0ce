package org.quorate.access.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.access.AccessRefusedException;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers;
import org.quorate.plugin.kit.MemoryTree;

class SshKeyFilesTest {
    private static final String FIRST = "ssh-ed25519 AAAAC3first root@n1";
    private static final String SECOND = "ssh-rsa AAAAB3second root@n2";

    private final MemoryTree memory = new MemoryTree();

    private SshKeyFiles of(String node) {
        var members = new ClusterMembers(1, List.of(new ClusterMembers.ResolvedNode(1, node, 1, new TreeMap<>())));
        return new SshKeyFiles(memory, (ActiveConfiguration) Proxy.newProxyInstance(
                ActiveConfiguration.class.getClassLoader(),
                new Class<?>[] {ActiveConfiguration.class},
                (_, _, _) -> members));
    }

    private String file(String path) {
        return new String(memory.files().get(path), UTF_8);
    }

    @Test
    void theListOfAllHasEachKeyOnceAndKeepsWhatPeopleWrote() throws Exception {
        assertThat(of("n1").publish(List.of(FIRST), List.of("ssh-ed25519 AAAAhost1 root@x")))
                .isEqualTo(2);
        memory.files().put("priv/authorized_keys", ("# ours\nfrom=\"10.0.0.1\" " + FIRST + "\n").getBytes(UTF_8));
        assertThat(of("n2").publish(List.of(SECOND, SECOND, FIRST), List.of("ssh-rsa AAAAhost2")))
                .isEqualTo(2);
        assertThat(of("n2").publish(List.of(SECOND), List.of("ssh-rsa AAAAhost2")))
                .isZero();
        assertThat(file("priv/authorized_keys")).isEqualTo("# ours\nfrom=\"10.0.0.1\" " + FIRST + "\n" + SECOND + "\n");
        assertThat(file("nodes/n1/ssh_known_hosts")).isEqualTo("n1 ssh-ed25519 AAAAhost1\n");
        assertThat(file("nodes/n2/ssh_known_hosts")).isEqualTo("n2 ssh-rsa AAAAhost2\n");
    }

    @Test
    void whoIsGoneTakesItsKeysAlong() throws Exception {
        assertThat(of("n1").withdraw("n2")).as("nobody has any").isZero();
        of("n1").publish(List.of(FIRST), List.of());
        of("n2").publish(
                        List.of("from=\"10.0.0.2\" ssh-rsa AAAAB3second someone@laptop", "ssh-rsa AAAAB3third"),
                        List.of());
        assertThat(file("priv/authorized_keys"))
                .isEqualTo(FIRST + "\nfrom=\"10.0.0.2\" " + SECOND + "\nssh-rsa AAAAB3third root@n2\n");
        memory.files().put("priv/authorized_keys", (file("priv/authorized_keys") + "# of root@n2\n").getBytes(UTF_8));
        assertThat(of("n1").withdraw("n2")).isEqualTo(2);
        assertThat(file("priv/authorized_keys")).isEqualTo(FIRST + "\n# of root@n2\n");
    }

    @Test
    void whatIsNoKeyChangesNothing() {
        assertThatThrownBy(() -> of("n1").publish(List.of(FIRST, "-----BEGIN OPENSSH PRIVATE KEY-----"), List.of()))
                .isInstanceOf(AccessRefusedException.class);
        assertThatThrownBy(() -> of("n1").publish(List.of(FIRST), List.of("n1 AAAA")))
                .isInstanceOf(AccessRefusedException.class);
        assertThat(memory.files()).doesNotContainKey("priv/authorized_keys");
    }
}
