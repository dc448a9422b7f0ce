package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes, and the arbiter of the corosync project: one of them goes on when the other dies, and neither when both are alone. */
@Tag("system")
@Tag("safety")
class QuorumDeviceTest {
    private static final Path ARBITER = Path.of("/usr/bin/corosync-qnetd");

    /** Of this process alone: another one may run such tests at the same time. */
    private static final String NETWORK = "127.97." + ProcessHandle.current().pid() % 250;

    private static final String ADDRESS = NETWORK + ".9";
    private static final int DEFAULT_PORT = 5403;

    private static final String NODES = """
            totem {
              version: 2
              cluster_name: two
              transport: udpu
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: %1$s.1
              }
              node {
                name: n2
                nodeid: 2
                ring0_addr: %1$s.2
              }
            }
            """.formatted(NETWORK);

    private static final String ALONE = NODES + """
            quorum {
              provider: corosync_votequorum
              two_node: 1
            }
            """;

    private static final String WITH_DEVICE = NODES + """
            quorum {
              provider: corosync_votequorum
              device {
                model: net
                votes: 1
                net {
                  host: %s
                  port: PORT
                  tls: off
                }
              }
            }
            """.formatted(ADDRESS);

    /** What SSH does, without another machine: the folder of the arbiter is the test's. */
    private static final String SSH = """
            #!/bin/sh
            [ "$3" = root@%1$s ] || exit 9
            exec unshare --mount --propagation private sh -c 'mount --bind %2$s/qnetd /etc/corosync/qnetd && exec sh -c "$0"' "$4"
            """;

    @TempDir
    Path folder;

    private Process arbiter(String tls, int port) throws IOException {
        Files.createDirectories(folder.resolve("qnetd/nssdb"));
        var places = "nss_db_dir=%1$s/qnetd/nssdb,lock_file=%1$s/lock,local_socket_file=%1$s/socket".formatted(folder);
        return new ProcessBuilder(
                        ARBITER.toString(), "-f", "-s", tls, "-l", ADDRESS, "-p", Integer.toString(port), "-S", places)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("arbiter.log").toFile())
                .start();
    }

    private static void awaitVotes(TestCluster cluster, String votes) {
        Await.until(votes + " votes", () -> cluster.status(1, "Total votes").equals(votes));
    }

    /** An installed corosync-qnetd service has the default port on all addresses. */
    private static int freePort() throws IOException {
        try (var probe = new ServerSocket(0, 1, InetAddress.getByName(ADDRESS))) {
            return probe.getLocalPort();
        }
    }

    @Test
    void theVoteOfTheArbiterReplacesThatOfADeadNode() throws Exception {
        Requires.programs(ARBITER.toString());
        Requires.mount();
        int port = freePort();
        var arbiter = arbiter("off", port);
        try (var cluster = TestCluster.start(
                folder.resolve("cluster"), WITH_DEVICE.replace("PORT", Integer.toString(port)), new byte[0])) {
            awaitVotes(cluster, "3");
            assertThat(cluster.pvecm(1, "status").output())
                    .contains("Flags:            Quorate Qdevice", "0x00000000          1            Qdevice")
                    .containsPattern("0x00000002 +1 +A,V,NMW " + NETWORK + ".2");
            cluster.kill(2);
            cluster.awaitMembers(1, 1);
            awaitVotes(cluster, "2");
            Files.writeString(cluster.file(1, "goes-on"), "x");
            assertThat(cluster.pvecm(1, "explain").output()).containsPattern("0 +Qdevice +1 +counted");

            arbiter.destroy();
            awaitVotes(cluster, "1");
            assertThat(cluster.status(1, "Quorate")).isEqualTo("No");
            assertThat(cluster.pvecm(1, "status").output()).contains("NA,NV,NMW", "0            Qdevice (votes 1)");
            Await.match(
                    "the QDevice casts no vote",
                    () -> cluster.shell(1, "health:doctor").output());
            arbiter = arbiter("off", port);
            awaitVotes(cluster, "2");
            Await.until(
                    "the doctor sees the vote",
                    () -> !cluster.shell(1, "health:doctor").output().contains("casts no vote"));
        } finally {
            arbiter.destroyForcibly().waitFor();
        }
    }

    /** As an administrator does it who knows the address and may log in there. */
    @Test
    void oneCommandAddsItAndOneRemovesIt() throws Exception {
        Requires.programs(ARBITER.toString(), "corosync-qnetd-certutil", "certutil", "unshare");
        Requires.freePort(ADDRESS, DEFAULT_PORT); // pvecm qdevice setup has no option for the port
        Files.createDirectories(folder.resolve("qnetd"));
        var programs = Files.createDirectories(folder.resolve("bin"));
        script(programs.resolve("ssh"), SSH.formatted(ADDRESS, folder));
        script(programs.resolve("systemctl"), "#!/bin/sh\n");
        Process arbiter = null;
        try (var cluster = TestCluster.start(folder.resolve("cluster"), ALONE, new byte[0])) {
            awaitVotes(cluster, "2");
            assertThat(setUp(cluster, "10.0.0.1")).contains("has not signed", "exit status 9", "nothing was changed");
            assertThat(setUp(cluster, ADDRESS)).contains("All nodes now use the QNetd server " + ADDRESS);
            arbiter = arbiter("req", DEFAULT_PORT);
            awaitVotes(cluster, "3");
            assertThat(cluster.pvecm(2, "status").output()).contains("Qdevice");
            assertThat(setUp(cluster, ADDRESS)).contains("already has a quorum device; remove it first");

            assertThat(cluster.pvecm(2, "qdevice", "remove").exitCode()).isZero();
            awaitVotes(cluster, "2");
            assertThat(cluster.file(1, "priv/qdevice")).doesNotExist();
            assertThat(cluster.pvecm(1, "qdevice", "remove").output()).contains("no quorum device");
        } finally {
            if (arbiter != null) {
                arbiter.destroyForcibly().waitFor();
            }
        }
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String setUp(TestCluster cluster, String address) throws IOException, InterruptedException {
        return new Program(Path.of("/usr/bin/env"))
                .run(
                        "PATH=" + folder.resolve("bin") + ":" + System.getenv("PATH"),
                        Program.ofDistribution().path().toString(),
                        "pvecm",
                        "--home",
                        cluster.home(1).toString(),
                        "qdevice",
                        "setup",
                        address)
                .output();
    }
}
