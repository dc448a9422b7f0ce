package org.quorate.integration.corosync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Program;

/**
 * {@code quorate doctor} from a read-only distribution, on the first of two real corosync nodes. Quorate's package is not installed.
 * systemctl is a stand-in, and pmxcfs is only a database.
 */
@Tag("system")
class OriginalsDoctorTest {
    private static final Program QUORATE = Program.ofDistribution();
    private static final Path SYSTEMCTL =
            Path.of("../distribution/cli/src/test/resources/org/quorate/cli/migrate/systemctl");

    /** Gives the command the test's host name and files, at paths that any user can reach. */
    private static final String ISOLATE = """
            set -e
            hostname n1
            mount -t tmpfs tmpfs /run
            mkdir /run/quorate /run/host
            mount --bind -o ro "$1" /run/quorate
            mount --bind "$2" /run/host
            mount --bind /run/host/etc/corosync /etc/corosync
            mount --bind /run/host/etc/hosts /etc/hosts
            mount --bind /run/host/tmp /tmp
            shift 2
            cd /
            exec env -u QUORATE_HOME -u TMPDIR -u JAVA_TOOL_OPTIONS "$@"
            """;

    @TempDir
    Path directory;

    private Network network;
    private CorosyncNode first;
    private CorosyncNode second;

    private Path root() {
        return directory.resolve("host");
    }

    private Path write(String name, String mode, String text) throws IOException {
        var file = root().resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString(mode));
    }

    private void write(String name, String text) throws IOException {
        write(name, "rwxr-xr-x", text);
    }

    private String configuration(String extra) {
        var nodes = new StringBuilder();
        for (int id = 1; id <= 2; id++) {
            nodes.append("node {\nname: n%d\nnodeid: %d\nring0_addr: %s\nring1_addr: %s\n}\n"
                    .formatted(id, id, network.address(id, 0), network.address(id, 1)));
        }
        return """
                nodelist {
                %s}
                quorum {
                provider: corosync_votequorum
                }
                totem {
                version: 2
                cluster_name: originals
                config_version: 1
                secauth: on
                token: 1000
                %s
                """.formatted(nodes, extra);
    }

    private CorosyncNode corosync(int id) throws IOException {
        var folder = Files.createDirectories(directory.resolve("n" + id));
        Files.writeString(folder.resolve("corosync.conf"), configuration("""
                keyfile: %s
                }
                system {
                state_dir: %s
                sched_rr: no
                move_to_root_cgroup: no
                }
                logging {
                to_stderr: yes
                to_syslog: no
                }""".formatted(
                        root().resolve("etc/corosync/authkey"), folder)));
        return new CorosyncNode(network, id, folder, folder);
    }

    @BeforeEach
    void install() throws Exception {
        Peers.assume();
        network = new Network(MixedCluster.nextNetwork(), 2);
        first = corosync(1);
        second = corosync(2);
        write("etc/corosync/corosync.conf", configuration("}"));
        write("etc/corosync/authkey", "r--------", "k".repeat(256));
        write("etc/hosts", network.address(1, 3) + " n1\n");
        write("usr/bin/systemctl", Files.readString(SYSTEMCTL));
        write("units/corosync.service/active", "");
        Files.setPosixFilePermissions(
                Files.createDirectories(root().resolve("tmp")), PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.createDirectories(root().resolve("usr/sbin"));
        for (var name : List.of("corosync", "corosync-quorumtool", "corosync-cmapctl")) {
            Files.createSymbolicLink(root().resolve("usr/sbin/" + name), Path.of("/usr/sbin", name));
        }
    }

    @AfterEach
    void stop() {
        if (network != null) {
            first.close();
            second.close();
            network.close();
        }
    }

    private void installProxmox(Map<String, String> files) throws Exception {
        write("units/pve-cluster.service/active", "");
        write("units/pveproxy.service/active", "");
        write("usr/bin/dpkg-query", "#!/bin/sh\nprintf 9.1.6\n");
        write("../files/corosync.conf", configuration("}"));
        for (var file : files.entrySet()) {
            write("../files/" + file.getKey(), file.getValue());
        }
        var database = root().resolve("var/lib/pve-cluster/config.db").toString();
        Command.of(
                        QUORATE.path().toString(),
                        "import",
                        "--db",
                        database,
                        directory.resolve("files").toString())
                .output();
    }

    private void startCluster() throws Exception {
        first.start();
        second.start();
        Await.until("both nodes are members", () -> first.sees(2));
        awaitLink(1);
    }

    private void awaitLink(int connected) throws Exception {
        Await.until(
                "link 1 has the state " + connected,
                () -> first.statistic("stats.knet.node2.link1.connected") == connected);
    }

    private Map<Path, String> contents() throws IOException {
        var contents = new TreeMap<Path, String>();
        try (var files = Files.walk(root())) {
            for (var file : files.toList()) {
                contents.put(
                        file,
                        Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? Files.readString(file, ISO_8859_1) : "");
            }
        }
        return contents;
    }

    /** Runs the command, checks its exit code and that it has changed no file, and returns its output. */
    private String doctor(int exitCode, List<String> prefix, String... options) throws IOException {
        var distribution = QUORATE.path().resolve("../..").normalize().toString();
        var words = new ArrayList<>(
                List.of("unshare", "--mount", "--uts", "sh", "-c", ISOLATE, "sh", distribution, root().toString()));
        words.addAll(prefix);
        words.addAll(List.of("/run/quorate/bin/quorate", "doctor", "--root", "/run/host"));
        words.addAll(List.of(options));
        var before = contents();
        var answer = new Command(network.inside(1, words)).run();
        assertThat(answer.exitCode()).as(answer.output()).isEqualTo(exitCode);
        assertThat(contents()).isEqualTo(before);
        return answer.output();
    }

    private String doctor(int exitCode, String... options) throws IOException {
        return doctor(exitCode, List.of(), options);
    }

    @Test
    void aProxmoxHostIsExamined() throws Exception {
        installProxmox(Map.of(
                "storage.cfg",
                        "nfs: nas\n\tserver " + network.address(9) + "\n\texport /a\n\tpath /mnt/a\n\tcontnet images\n",
                "user.cfg", "usr:a@pve:1:0::::::\n",
                "ha/resources.cfg", "vm: 100\n\tstate sleeping\n",
                "nodes/n1/qemu-server/100.conf", "memory 512\n",
                "priv/authorized_keys", "ssh-ed25519 cut\n",
                "jobs.cfg", "vzdump: daily\n\tschedule 21:00\n\tall 1\n",
                "domains.cfg", "openid: sso\n\tissuer-url https://sso.invalid\n\tclient-id pve\n"));
        write("etc/corosync/authkey", "rw-r--r--", "k".repeat(256));
        write("sys/class/net/eth0/bonding/mode", "balance-rr 0\n");
        startCluster();
        network.cutLink(1);
        awaitLink(0);

        assertThat(doctor(3))
                .contains(
                        "writes stop if n1 or n2 fails",
                        "link 1 is down between n1 and n2",
                        "corosync-cfgtool -n",
                        "bond of mode balance-rr",
                        "with the storage 'nas'",
                        "authkey: users other than the owner can read",
                        "storage.cfg: line 5",
                        "user.cfg: line 1",
                        "ha/resources.cfg: line 2",
                        "100.conf: line 1",
                        "authorized_keys: line 1",
                        "conversion: the cluster would lose quorum without this node",
                        "cannot be converted")
                .doesNotContain("jobs.cfg", "domains.cfg", "quorate.service", "is not a link", "ring matrix");

        second.kill();
        Await.until("the node is alone", () -> first.sees(1));
        assertThat(doctor(4, "--json"))
                .startsWith("{\"status\":\"critical\"")
                .contains("no quorum: 1 of 2 expected votes", "start or connect n2", "n2 is offline");
    }

    @Test
    void aHostWithOnlyCorosyncIsExamined() throws Exception {
        startCluster();
        first.ask("corosync-quorumtool", "-v", "3", "-n", "2");
        Await.until("n2 has three votes", () -> first.quorum("Total votes").equals("4"));
        assertThat(doctor(3))
                .contains("writes stop if n2 fails", "can be converted", "'quorate migrate'")
                .doesNotContain("pvecm", "links:");

        write("etc/corosync/corosync.conf", configuration("netmtu: large\n}"));
        assertThat(doctor(3)).containsOnlyOnce("netmtu").contains("quorate: 4 of 4", "cannot be converted");
    }

    @Test
    void aStalledMountIsCritical() throws Exception {
        installProxmox(Map.of());
        Command.of(
                        "mkfifo",
                        Files.createDirectories(root().resolve("etc/pve"))
                                .resolve(".version")
                                .toString())
                .output();
        assertThat(doctor(4)).contains("pmxcfs does not respond").doesNotContain("install the package quorate");
    }

    @Test
    void whatCannotBeReadIsNamed() throws Exception {
        installProxmox(Map.of());
        Files.delete(root().resolve("units/pve-cluster.service/active"));
        assertThat(doctor(4)).contains("corosync is stopped", "pmxcfs is not running");

        write("units/pve-cluster.service/active", "");
        first.start();
        Await.until("corosync runs", () -> first.sees(1));
        assertThat(doctor(3, List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")))
                .contains(
                        "lacks access: /run/host/etc/corosync/authkey",
                        "lacks access: corosync's votes",
                        "lacks access: the files",
                        "lacks access: whether this host");
    }

    @Test
    void aStoppedNodeIsNotMistakenForTheOriginals() throws Exception {
        var packaged =
                List.of("QUORATE_HOME=/run/host/var/lib/quorate", "QUORATE_SYSTEM_HOME=/run/host/var/lib/quorate");
        write("var/lib/quorate/db/config.db", "");
        assertThat(doctor(4, packaged)).contains("the node in /run/host/var/lib/quorate is not running");
        assertThat(doctor(4, packaged, "--originals")).contains("examined corosync");

        installProxmox(Map.of()); // as after a hand-back
        assertThat(doctor(4, packaged)).contains("examined corosync");
        assertThat(doctor(4, "--home", "/run/host/var/lib/quorate")).doesNotContain("examined corosync");

        write("etc/systemd/system/pve-cluster.service.d/20-quorate-pve.conf", "");
        assertThat(doctor(4, packaged)).doesNotContain("examined corosync");
    }
}
