package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** The shells of two nodes, as OpenSSH's client reaches them. */
@Tag("system")
class SshShellTest {
    private static final String NETWORK = "127.94." + ProcessHandle.current().pid() % 250 + ".";

    private final Program program = Program.ofDistribution();
    private final List<Process> nodes = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        Requires.programs("ssh", "ssh-keygen", "script");
        var configuration = Files.writeString(
                folder.resolve("corosync.conf"), LoneNode.configuration("udpu", NETWORK + 1, NETWORK + 2));
        for (int node = 1; node <= 2; node++) {
            nodes.add(program.start(
                    folder.resolve("output" + node),
                    "node",
                    "--home",
                    home(node),
                    "--name",
                    "n" + node,
                    "--config",
                    configuration.toString(),
                    "--ssh",
                    NETWORK + node + ":0"));
        }
        Await.until("both are quorate", () -> shell(2, "node:state").output().contains("quorate=yes"));
    }

    @AfterEach
    void stop() {
        nodes.forEach(Process::destroy);
        nodes.forEach(node -> node.onExit().join());
    }

    private String home(int node) {
        return folder.resolve("n" + node).toString();
    }

    private Program.Result shell(int node, String command) throws IOException, InterruptedException {
        return ShellCalls.run(Path.of(home(node)), command);
    }

    private String place(int node) throws IOException, InterruptedException {
        Await.until("it listens", () -> shell(node, "ssh:port").exitCode() == 0);
        return "root@" + NETWORK + node + ":" + shell(node, "ssh:port").output().strip();
    }

    /** The key is for the first node, and what it lets through; both know it from the tree. */
    private Command.Answer ssh(String... words) {
        var known = folder.resolve("known_hosts");
        var config = folder.resolve("ssh_config");
        var all = new ArrayList<>(List.of("ssh", "-F", config.toString()));
        try {
            Files.writeString(config, """
                    Host *
                      IdentityFile %s
                      IdentitiesOnly yes
                      UserKnownHostsFile %s
                      StrictHostKeyChecking accept-new
                      BatchMode yes
                      LogLevel ERROR
                    """.formatted(folder.resolve("key"), known));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        all.addAll(List.of(words));
        return new Command(all).run();
    }

    @Test
    @Timeout(120)
    void whoHasAKeyInTheTreeGetsTheShellAndThroughItThatOfTheOtherNode() throws Exception {
        var key = folder.resolve("key");
        Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString())
                .output();
        var first = place(1);
        var second = place(2);
        assertThat(ssh("ssh://" + first, "node:state").output()).contains("Permission denied");
        assertThat(shell(1, "pvecm:updatecerts").exitCode()).isZero(); // makes the folder of the keys
        var keys = Path.of(key + ".pub").toFile();
        var put = program.run(keys, "shell", "--home", home(1), "-c", "tree:put priv/authorized_keys");
        assertThat(put.exitCode()).as(put.toString()).isZero();

        var state = ssh("ssh://" + first, "node:state");
        assertThat(state.output()).contains("quorate=yes");
        assertThat(state.exitCode()).isZero();
        assertThat(ssh("ssh://" + first, "tree:cat nothing").exitCode()).isEqualTo(1);
        var config = folder.resolve("ssh_config");
        for (var terminal : List.of("-T", "-tt")) {
            var piped = Command.of(
                            "sh", "-c", "echo node:state | ssh -F " + config + " " + terminal + " ssh://" + first)
                    .run();
            assertThat(piped.output()).as(terminal).contains("quorate=yes");
            assertThat(piped.exitCode()).as(terminal).isZero();
        }
        assertThat(ssh("ssh://" + first, "quorate file put a \"x{1,2}y\" && file show a")
                        .output())
                .contains("x{1,2}y");
        var atTerminal = "stty cols 80 rows 24; ssh -F " + config + " -t ssh://" + first + " quorate status";
        assertThat(Command.of("script", "-qc", atTerminal, "/dev/null").run().output())
                .contains("n1 (local)");
        for (var command :
                List.of("bundle stop org.quorate.shell.ssh", "bundle stop org.quorate.access", "feature disable ssh")) {
            assertThat(ssh("ssh://" + first, command).output())
                    .as(command)
                    .contains("because this SSH session needs it");
        }

        var through = ssh("-J", first, "ssh://" + second, "status:log");
        assertThat(through.output())
                .contains("login refused; rhost=127.0.0.1 user=root@pam", "logged in; rhost=127.0.0.1 user=root@pam");
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(ssh("-W", "127.0.0.1:" + other.getLocalPort(), "ssh://" + first)
                            .output())
                    .contains("forwarding failed");
        }
    }
}
