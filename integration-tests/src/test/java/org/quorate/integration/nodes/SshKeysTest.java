package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** Servers and clients of OpenSSH on two machines know each other by files of the tree. */
@Tag("system")
class SshKeysTest {
    private static final int NETWORK = 97;

    @TempDir
    Path folder;

    private Path machine(int node) {
        return folder.resolve("machine" + node);
    }

    /** As its installation leaves it; the server is started for each connection, and needs no port. */
    private void install(BareMachines machines, int node) throws IOException {
        Files.createDirectories(machine(node));
        for (var key : new String[] {"id_ed25519", "ssh_host_ed25519_key"}) {
            Command.of(
                            "ssh-keygen",
                            "-q",
                            "-t",
                            "ed25519",
                            "-N",
                            "",
                            "-f",
                            machine(node).resolve(key).toString())
                    .output();
        }
        Files.writeString(machine(node).resolve("sshd_config"), """
                HostKey %1$s/ssh_host_ed25519_key
                AuthorizedKeysFile %2$s/priv/authorized_keys
                PidFile none
                # Bash must not read the .bashrc of the machine's root user.
                SetEnv HOME=%1$s
                StrictModes no
                """.formatted(machine(node), machines.mount(node)));
    }

    private Command.Answer ssh(BareMachines machines, int from, int to) {
        return Command.of(
                        "ssh",
                        "-F",
                        "none",
                        "-i",
                        machine(from).resolve("id_ed25519").toString(),
                        "-o",
                        "BatchMode=yes",
                        "-o",
                        "GlobalKnownHostsFile=none",
                        "-o",
                        "HostKeyAlias=n" + to,
                        "-o",
                        "UserKnownHostsFile=" + machines.mount(from) + "/nodes/n" + to + "/ssh_known_hosts",
                        "-o",
                        "ProxyCommand=/usr/sbin/sshd -i -f " + machine(to).resolve("sshd_config"),
                        "root@n" + to,
                        "echo here")
                .run();
    }

    @Test
    void eachMachineKnowsTheOthersAndTheirUsers() throws Exception {
        Requires.programs("/usr/sbin/sshd", "ssh", "ssh-keygen");
        Requires.mount();
        Files.createDirectories(Path.of("/run/sshd")); // where the server locks itself in
        try (var machines = new BareMachines(folder, NETWORK)) {
            machines.done(1, "create", "keys", "--name", "n1", "--link0", machines.address(0, 1));
            machines.start(1, "--mount", machines.mount(1).toString());
            machines.awaitVotes(1, 1);
            machines.join(2, "--mount", machines.mount(2).toString());
            for (int node = 1; node <= 2; node++) {
                install(machines, node);
            }
            assertThat(ssh(machines, 1, 2).output()).contains("Host key verification failed");
            for (int node = 1; node <= 2; node++) {
                var keys = machine(node).toString();
                assertThat(machines.done(node, "sshkeys", "--user-keys", keys, "--host-keys", keys))
                        .isEqualTo("new keys: 2\n");
            }
            assertThat(ssh(machines, 1, 2).output()).isEqualTo("here\n");
            assertThat(ssh(machines, 2, 1).output()).isEqualTo("here\n");
            assertThat(machines.sh(1, "stat -c %a priv/authorized_keys").output())
                    .isEqualTo("600\n");
            machines.done(1, "delnode", "n2");
            assertThat(machines.sh(1, "cat priv/authorized_keys").output())
                    .contains("root@n1")
                    .doesNotContain("root@n2");
        }
    }
}
