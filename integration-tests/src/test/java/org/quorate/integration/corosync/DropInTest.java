package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.NewerBundle;
import org.quorate.integration.nodes.Program;
import org.quorate.integration.nodes.Requires;

/** Debian's client libraries on a Quorate node with {@code --ipc --passive}, in a ring with two corosync nodes. */
@Tag("system")
@Timeout(300)
class DropInTest {
    /** Keeps a node with {@code --ipc} away from the files of the machine. */
    static final String PRIVATE_DIRECTORIES = "for d in /run /dev/shm; do mount -t tmpfs tmpfs $d || exit; done";

    private static final int OURS = 2;
    private static final int NOBODY = 65534;
    private static final int EPERM = -1;
    private static final int ENOENT = -2;
    private static final int EINVAL = -22;

    @TempDir
    static Path folder;

    private static MixedCluster cluster;
    private static QuorateNode ours;
    private static Pve2Client root;
    private static Pve2Client web;

    @BeforeAll
    static void start() throws IOException {
        Peers.assume();
        Requires.programs("rrdcached", "rrdtool", "setpriv", "socat"); // libcpg-dev brings the headers of libqb
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        cluster = new MixedCluster(folder, 3, OURS);
        cluster.configure(cluster.configuration().withToken(3000));
        ours = cluster.ours();
        var program = compile("src/test/c/qb_client.c", "-lqb");
        int wwwData =
                Integer.parseInt(Command.of("id", "-g", "www-data").output().strip());
        root = new Pve2Client(program, ours, 0, 0);
        web = new Pve2Client(program, ours, wwwData, wwwData);
        startOurs();
    }

    private static void startOurs() throws IOException {
        ours.startAfter(PRIVATE_DIRECTORIES + "; mount -t tmpfs tmpfs /var/lib", "--ipc", "--passive");
        cluster.whole();
        Await.until(
                "the node serves its sockets",
                () -> root.run("pve2", "").isEmpty() && root.run("cpg", "").isEmpty());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static Path compile(String source, String library) {
        var program = folder.resolve(Path.of(source).getFileName().toString().replace(".c", ""));
        Command.of("gcc", "-O2", "-Wall", "-o", program.toString(), source, library)
                .output();
        return program;
    }

    private static GroupClient joinOnOurs(String group) throws IOException {
        var running = new ProcessBuilder(
                        ours.inside(folder.resolve("group_client").toString(), group))
                .redirectErrorStream(true)
                .start();
        return new GroupClient(
                "n2 (libcpg)",
                running.getInputStream(),
                running.getOutputStream(),
                () -> running.destroyForcibly().onExit().join());
    }

    private static void put(String path, String content) throws Exception {
        var file = Files.writeString(folder.resolve("content"), content);
        for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
            ours.shell("tree:mkdir " + path.substring(0, slash)); // it may exist
        }
        var command = "\"$0\" shell --home \"$1\" -c \"tree:put $2\" < \"$3\"";
        Command.of(
                        "sh",
                        "-c",
                        command,
                        Program.ofDistribution().path().toString(),
                        ours.folder().resolve("home").toString(),
                        path,
                        file.toString())
                .output();
    }

    @Test
    void clientsOfBothDaemonsReceiveTheSameMessagesAndChanges() throws Exception {
        try (var first = cluster.real(0).join("same");
                var second = joinOnOurs("same");
                var third = cluster.real(1).join("same")) {
            var all = List.of(first, second, third);
            all.forEach(client -> client.awaitMembers(first, second, third));
            for (var sending : List.of("2000 64", "50 65536", "2 2000000")) {
                all.forEach(client -> client.tell("send " + sending));
                all.forEach(client -> client.await("sent " + sending));
            }
            for (var client : all) {
                client.tell("mark " + all.indexOf(client));
                client.await("own " + all.indexOf(client));
            }
            assertThat(second.await("mark 0")).isEqualTo(first.await("mark 0"));
            assertThat(IntStream.range(0, 3)
                            .map(mark -> Integer.parseInt(
                                    second.await("mark " + mark).split(" ")[0]))
                            .sum())
                    .isEqualTo(3 * 2052);
            var listed = ours.inMounts("corosync-cpgtool", "-e").output();
            assertThat(listed).contains("same");
            assertThat(listed.lines())
                    .containsExactlyInAnyOrderElementsOf(cluster.real(0)
                            .ask("corosync-cpgtool", "-e")
                            .output()
                            .lines()
                            .toList());

            int position = first.position();
            second.tell("leave");
            second.await("left");
            assertThat(first.await(position, "change"))
                    .contains("left " + second.self() + ":")
                    .isEqualTo(second.changes(0).getLast().substring("change ".length()));
        }
    }

    @Test
    void aKilledClientAndAKilledNodeLeaveTheirGroup() throws Exception {
        try (var real = cluster.real(0).join("kills");
                var watcher = joinOnOurs("kills");
                var lost = cluster.real(1).join("kills")) {
            try (var killed = joinOnOurs("kills")) {
                Await.until(
                        "all have joined",
                        () -> Stream.of(real, watcher)
                                .allMatch(client ->
                                        client.changes(0).toString().matches(".*change( \\S+/\\d+){4} left.*")));
                killed.tell("send 100000 1000");
            }
            real.awaitMembers(real, watcher, lost);
            watcher.awaitMembers(real, watcher, lost);
            assertThat(watcher.changes(0).getLast()).isEqualTo(real.changes(0).getLast());
            cluster.real(1).kill();
            real.awaitMembers(real, watcher);
            watcher.awaitMembers(real, watcher);
            assertThat(watcher.changes(0).getLast()).isEqualTo(real.changes(0).getLast());
            Await.until(
                    "cmap shows that n3 has left",
                    () -> ours.inMounts("corosync-cmapctl", "-g", "runtime.members.3.status")
                            .output()
                            .contains("= left"));
        } finally {
            cluster.whole();
        }
        Await.until(
                "no ring is left",
                () -> ours.inMounts("ls", "/dev/shm").output().isEmpty());
    }

    @Test
    void cpgBenchExchangesFragmentedMessagesWithCorosync() throws Exception {
        var bench = compile("../distribution/tools/peer-scripts/cpg_bench.c", "-lcpg")
                .toString();
        var peer = CompletableFuture.supplyAsync(
                () -> cluster.real(0).ask(bench, "thr", "-m", "2", "-s", "2000000", "-t", "3"));
        var own = ours.inMounts(bench, "lat", "-m", "2", "-s", "2000000", "-n", "5", "-S");
        assertThat(own.output()).contains("node=2 mode=lat size=2000000");
        assertThat(peer.get().output()).contains("node=1 mode=thr");
    }

    @Test
    void otherUsersNeedAKey() throws Exception {
        var nobody = new Pve2Client(root.program(), ours, NOBODY, NOBODY);
        assertThat(nobody.run("pve2", "")).isEqualTo("connect 13\n");
        assertThat(nobody.run("quorum", "")).isEqualTo("connect 13\n");
        assertThat(ours.inMounts("corosync-cmapctl", "-s", "uidgid.gid." + NOBODY, "u8", "1")
                        .exitCode())
                .isZero();
        assertThat(nobody.run("quorum", "0 \n")).startsWith("1 01000000");
        assertThat(ours.ask("corosync-cmapctl", "-d", "uidgid.gid." + NOBODY).exitCode())
                .as("the shell has the same map")
                .isZero();
        assertThat(nobody.run("quorum", "")).isEqualTo("connect 13\n");
    }

    @Test
    void pve2ReadsFilesWithTheRightsOfItsClient() throws Exception {
        var before = root.body(1, "");
        put("priv/token.cfg", "ann@pve!ci 1234\n");
        assertThat(root.body(1, "")).isNotEqualTo(before).contains("\"starttime\"", "\"priv/token.cfg\"");
        assertThat(web.body(2, "")).contains("\"nodename\": \"n2\"", "\"quorate\": 1");
        assertThat(root.body(6, "/priv/token.cfg\0")).isEqualTo("ann@pve!ci 1234\n");
        for (var path : List.of("priv/token.cfg", "//priv//token.cfg", "nodes/n2/priv/x")) {
            assertThat(web.call(6, path + "\0").status()).as(path).isEqualTo(EPERM);
        }
        for (var path :
                List.of("missing", "nodes", ".members", "local", "./priv/token.cfg", "local/qemu-server/100.conf")) {
            assertThat(web.call(6, path + "\0").status()).as(path).isEqualTo(ENOENT);
        }
        assertThat(web.call(12, "ann@pve!ci 1234\0").status()).isZero();
        assertThat(web.call(12, "ann@pve!ci 123\0").status()).isEqualTo(ENOENT);
        assertThat(web.call(12, "\0").status()).isEqualTo(EINVAL);
        assertThat(root.call(1, "x").status()).isEqualTo(EINVAL);
        assertThat(root.call(9, "").status()).isEqualTo(-44);

        var large = "x".repeat((1 << 20) - 24);
        put("large", large);
        assertThat(web.body(6, "large\0").equals(large)).isTrue();
        put("large", large + "x");
        assertThat(web.call(6, "large\0").status()).as("ENOBUFS").isEqualTo(-105);
    }

    @Test
    void pve2ReadsThePropertiesOfGuests() throws Exception {
        put("nodes/n2/qemu-server/100.conf", "lock: old\nname:  a\"b \nlock: backup\ntags:\n[snap]\ntags: x\n");
        put("nodes/n2/lxc/101.conf", "");
        assertThat(web.body(3, "")).contains("\"100\": { \"node\": \"n2\", \"type\": \"qemu\"");
        assertThat(web.body(11, Pve2Client.u32(0) + "lock\0"))
                .isEqualToIgnoringNewLines("{\"100\":{\"lock\":\"backup\"}}");
        assertThat(web.body(13, Pve2Client.u32(100) + "\2name\0tags\0"))
                .isEqualToIgnoringNewLines("{\"100\":{\"name\":\"a\\\"b\"}}");
        assertThat(web.call(11, Pve2Client.u32(99) + "lock\0").status()).isEqualTo(EINVAL);
        assertThat(web.call(11, Pve2Client.u32(101) + "lock\0").status())
                .as("EIO")
                .isEqualTo(-5);
        assertThat(web.call(11, Pve2Client.u32(102) + "lock\0").status()).isEqualTo(ENOENT);
        assertThat(web.call(13, Pve2Client.u32(0) + "\1Lock\0").status()).isEqualTo(EINVAL);
    }

    @Test
    void pve2ExchangesValuesAndLogEntries() throws Exception {
        var key = Pve2Client.name("own");
        assertThat(web.call(4, key + "value\0").status()).isEqualTo(EPERM);
        assertThat(root.call(4, key + "x".repeat(32769)).status()).as("EFBIG").isEqualTo(-27);
        root.body(4, key + "value\0");
        Await.until(
                "the value is published",
                () -> web.call(5, key + Pve2Client.name("n2")).body().equals("value\0"));
        root.body(4, key);
        Await.until(
                "the value is removed",
                () -> web.call(5, key + Pve2Client.name("")).status() == ENOENT);

        var entry = "\6\10\4ann@pve\0tag\0a message\0";
        assertThat(web.call(7, entry).status()).isEqualTo(EPERM);
        root.body(7, entry);
        Await.until(
                "the entry is logged",
                () -> web.body(8, "\0".repeat(16) + "ann@pve\0")
                        .contains("\"user\": \"ann@pve\", \"msg\": \"a message\""));
        assertThat(web.body(8, "\0".repeat(16) + "bob@pve\0")).doesNotContain("a message");
    }

    @Test
    void measurementsReachRrdcached() throws Exception {
        archivesWithANewDaemon("pve2-storage");
        archivesWithANewDaemon("pve-storage-9.0");
    }

    private static void archivesWithANewDaemon(String directory) throws Exception {
        var prepare = "rm -rf /var/lib/rrdcached/db /run/rrdcached.pid && mkdir -p /var/lib/rrdcached/db/" + directory;
        assertThat(ours.inMounts("sh", "-c", prepare).exitCode()).isZero();
        var daemon = new NodeProcess(folder.resolve("rrdcached.out"));
        daemon.start(ours.inside(
                "rrdcached",
                "-g",
                "-B",
                "-b",
                "/var/lib/rrdcached/db",
                "-l",
                "unix:/run/rrdcached.sock",
                "-p",
                "/run/rrdcached.pid"));
        try {
            // rrdcached drops an update while a reader locks the file, so each poll publishes a new one.
            Await.match(": 1000 250", () -> {
                var measurement = System.currentTimeMillis() / 1000 + ":1000:250";
                root.body(4, Pve2Client.name("rrd/pve2-storage/n2/local") + measurement + "\0");
                return ours.inMounts(
                                        "rrdtool",
                                        "lastupdate",
                                        "--daemon",
                                        "unix:/run/rrdcached.sock",
                                        "/var/lib/rrdcached/db/" + directory + "/n2/local")
                                .output()
                        + "\nrrdcached: " + Files.readString(folder.resolve("rrdcached.out"))
                        + "\nnode: "
                        + ours.log()
                                .lines()
                                .filter(line -> line.contains("rrdcached"))
                                .toList();
            });
            assertThat(web.body(10, ""))
                    .containsPattern("/n2/local:\\d+:1000:250")
                    .as("a passive node does not measure")
                    .doesNotContain("pve-node");
        } finally {
            daemon.kill();
        }
    }

    @Test
    void aPassiveNodeRunsNoManager() throws Exception {
        Await.match(
                "RESOLVED +\\S+ +org.quorate.ha\\s",
                () -> ours.shell("bundle:list").output());
        assertThat(ours.shell("bundle:start org.quorate.ha; bundle:list").output())
                .containsPattern("ACTIVE.*org.quorate.ha\\s");
        // The feature history shares a library with fencing.
        for (var command : List.of("bundle:stop org.quorate.ha", "feature:disable history", "feature:enable history")) {
            var answer = ours.shell(command);
            assertThat(answer.exitCode()).as("%s: %s", command, answer).isZero();
        }
        var deploy = ours.folder().resolve("home/deploy");
        for (var name : List.of("org.quorate.firewall", "org.quorate.netcheck")) { // deployed in this order
            Files.move(NewerBundle.of(name, folder.resolve("new.jar")), deploy.resolve(name + ".jar"));
        }
        Await.match("org.quorate.netcheck[^\\n]*replaces version", ours::log);
        // guest.operations and timeseries.servers only serve the routes that work with --passive.
        assertThat(ours.shell("bundle:list").output())
                .containsPattern("RESOLVED.*org.quorate.ha\\b")
                .containsPattern("RESOLVED.*org.quorate.firewall")
                .doesNotContainPattern(
                        "ACTIVE.*org.quorate.(ha|fence|guest|timeseries)\\b(?!\\.(operations|servers)\\s)");
        assertThat(ours.shell("qm:list").exitCode())
                .as("guests remain readable")
                .isZero();
        assertThat(ours.shell("qm:create 4711").toString()).contains("--passive");
        assertThat(ours.shell("ha:status").toString()).contains("--passive");
        assertThat(ours.ask("doctor").output()).isNotEmpty().doesNotContain("is not running");
        assertThat(ours.log()).doesNotContain("SEVERE", "ERROR");
    }

    @Test
    void theRestartFlagExistsWhileTheSocketIsAway() throws Exception {
        var show = new String[] {"stat", "-c", "%a %U:%G", "/run/pve-cluster", "/run/pve-cluster/cfs-restart-flag"};
        ours.shell("bundle:stop org.quorate.ipc.pve2");
        assertThat(ours.inMounts(show).output()).isEqualTo("750 root:www-data\n440 root:www-data\n");
        assertThat(root.run("pve2", "")).startsWith("connect");
        ours.shell("bundle:start org.quorate.ipc.pve2");
        assertThat(ours.inMounts(show).output()).contains("No such file");
        assertThat(root.body(2, "")).contains("n2");
    }

    @Test
    void theNodeRunsWithoutASocketThatAnotherProgramOwns() throws Exception {
        ours.shell("bundle:stop org.quorate.ipc.corosync");
        var owner = new NodeProcess(folder.resolve("owner.out"));
        owner.start(ours.inside("socat", "ABSTRACT-LISTEN:cfg,unix-tightsocklen=0", "/dev/null"));
        try {
            Await.until(
                    "socat listens", () -> ours.inMounts("ss", "-xl").output().contains("@cfg"));
            ours.shell("bundle:start org.quorate.ipc.corosync");
            Await.until(
                    "the node reports it",
                    () -> ours.log()
                            .contains("ipc cfg: the node runs without this service: another program owns the socket"));
            Await.until(
                    "the other sockets work",
                    () -> ours.inMounts("corosync-cmapctl", "-g", "totem.version")
                                    .exitCode()
                            == 0);
        } finally {
            owner.kill();
            ours.shell("bundle:stop org.quorate.ipc.corosync; bundle:start org.quorate.ipc.corosync");
            Await.until("the node serves its sockets", () -> root.run("cfg", "").isEmpty());
        }
    }
}
