package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The standalone node n2 joins the cluster of n1 with its guests. */
@Tag("system")
class JoinWithGuestsTest {
    private static final int NETWORK = 203;
    private static final String VM = "nodes/n2/qemu-server/100.conf";

    private final Path directory;

    @AutoClose
    private final BareMachines machines;

    JoinWithGuestsTest(@TempDir Path directory) {
        this.directory = directory;
        machines = new BareMachines(directory, NETWORK);
    }

    private void startCluster() throws Exception {
        machines.done(1, "create", "target", "--name", "n1", "--link0", machines.address(0, 1));
        machines.start(1, "--rest", machines.address(0, 1) + ":0");
        machines.awaitVotes(1, 1);
    }

    /** Gives the stopped n2 a database with guests from ID 100, in one pool and on one storage. */
    private void createNewcomer(int guests) throws Exception {
        var files = new TreeMap<>(Map.of(
                "storage.cfg",
                "dir: fast\n\tpath " + directory.resolve("fast") + "\n",
                "priv/shadow.cfg",
                "joe:hash:\n",
                "user.cfg",
                IntStream.range(100, 100 + guests)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",", "user:joe@pve:1:0::::::\npool:web::", "::\n"))));
        for (int id = 100; id < 100 + guests; id++) {
            files.put("nodes/n2/qemu-server/" + id + ".conf", "scsi0: fast:%d/vm-%d-disk-0.raw\n".formatted(id, id));
            files.put("firewall/" + id + ".fw", "[RULES]\nIN DROP # of " + id + "\n");
        }
        var source = directory.resolve("files");
        for (var file : files.entrySet()) {
            Files.createDirectories(source.resolve(file.getKey()).getParent());
            Files.writeString(source.resolve(file.getKey()), file.getValue());
        }
        var imported = Program.ofDistribution().run("import", "--home", home(2), source.toString());
        assertThat(imported.exitCode()).as("%s", imported).isZero();
    }

    private String home(int node) {
        return machines.home(node).toString();
    }

    /** Returns HOST, and the options with the fingerprint and a new token. */
    private List<String> invitation() throws Exception {
        return List.of(machines.done(1, "token")
                .lines()
                .toList()
                .getLast()
                .split(" add ", 2)[1]
                .split(" "));
    }

    private String[] arguments(List<String> command, List<String> member, String... options) {
        var words = new ArrayList<>(command);
        words.addAll(member);
        words.addAll(List.of("--home", home(2), "--link0", machines.address(0, 2)));
        words.addAll(List.of(options));
        return words.toArray(String[]::new);
    }

    private Program.Result add(List<String> invitation, String... options) throws Exception {
        return Program.ofDistribution().run(arguments(List.of("pvecm", "add"), invitation, options));
    }

    private void put(int node, String path, String line) throws IOException, InterruptedException {
        for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
            machines.shell(node, "tree:mkdir " + path.substring(0, slash));
        }
        machines.shell(node, "echo '" + line + "' | tree:put " + path);
        assertThat(machines.shell(node, "tree:cat " + path)).contains(line);
    }

    @Test
    void aThousandGuestsJoinOnceNothingCollides() throws Exception {
        startCluster();
        createNewcomer(1000);
        machines.start(2);
        machines.awaitAlone(2);
        put(1, "nodes/n1/lxc/1099.conf", "hostname: other");
        var invitation = invitation();

        assertThat(add(invitation).output()).contains("this node has guests", "--keep-guests", "nothing was changed");
        var preview = add(invitation, "--keep-guests", "--dry-run");
        assertThat(preview.exitCode()).isOne();
        assertThat(preview.output())
                .contains("import VM 1099, with firewall/1099.fw", "add the storage fast", "CT 1099 on n1");
        var forced = add(invitation, "--keep-guests", "--force");
        assertThat(forced.exitCode()).isOne();
        assertThat(forced.output()).contains("CT 1099 on n1", "nothing was changed");

        machines.shell(1, "tree:rm nodes/n1/lxc/1099.conf");
        assertThat(add(invitation, "--keep-guests", "--dry-run").output()).contains("n2 can join");
        assertThat(machines.home(1).resolve("etc/corosync.conf")).content().doesNotContain("n2");

        var task = Program.ofDistribution().run(arguments(List.of("cluster", "join"), invitation, "--keep-guests"));
        assertThat(task.exitCode()).as("%s", task).isZero();
        var upid = task.output().lines().filter(line -> line.startsWith("UPID")).findFirst();
        var log = machines.home(2).resolve("log/tasks").resolve(upid.orElseThrow());
        Await.match("TASK (OK|ERROR)", () -> Files.readString(log));
        assertThat(log).content().contains("pools are imported", "TASK OK");

        machines.awaitVotes(1, 2);
        assertThat(machines.shell(1, "tree:cat .vmlist").lines().filter(line -> line.contains("\"n2\"")))
                .hasSize(1000);
        assertThat(machines.shell(1, "tree:cat firewall/1099.fw")).contains("of 1099");
        assertThat(machines.shell(1, "tree:cat storage.cfg")).contains("dir: fast", "nodes n2");
        assertThat(machines.shell(1, "tree:cat user.cfg")).contains(",1099").doesNotContain("joe");
        assertThat(machines.shell(1, "tree:cat priv/shadow.cfg")).doesNotContain("hash");
        assertThat(add(invitation, "--keep-guests").exitCode())
                .as("a repetition")
                .isZero();
    }

    @Test
    void aGuestWhoseIdIsAllocatedDuringTheJoinWaitsForIt() throws Exception {
        startCluster();
        createNewcomer(2);
        assertThat(add(invitation(), "--keep-guests", "--name", "n2").output()).contains("then imports its guests");
        put(1, "nodes/n1/qemu-server/100.conf", "name: other");
        machines.start(2);

        Await.match(
                "VM 100 is not imported.*VM 100 on n1",
                () -> Program.ofDistribution().run("doctor", "--home", home(2)).output());
        assertThat(machines.shell(1, "tree:ls firewall")).contains("101.fw").doesNotContain("100.fw");

        machines.shell(1, "tree:rm nodes/n1/qemu-server/100.conf");
        Await.until("nothing is staged", () -> Files.notExists(machines.home(2).resolve("state/guest-import")));
        assertThat(machines.shell(1, "tree:cat " + VM)).contains("vm-100-disk-0");
    }

    @Test
    void aClusterOfTheLastReleaseIsCheckedWithAPassword() throws Exception {
        machines.install(1, Releases.program("0.3.0"));
        startCluster();
        createNewcomer(1);
        machines.start(2);
        machines.awaitAlone(2);
        var invitation = invitation();
        assertThat(add(invitation, "--keep-guests").output()).contains("older release", "password of root@pam");

        var password = Files.writeString(directory.resolve("password"), "a long password\n".repeat(2))
                .toFile();
        var set = Releases.program("0.3.0").run(password, "shell", "--home", home(1), "-c", "pveum:passwd root@pam");
        assertThat(set.exitCode()).as("%s", set).isZero();
        var command = arguments(List.of("pvecm", "add"), invitation.subList(0, 3), "--keep-guests");
        put(1, "nodes/n1/qemu-server/100.conf", "name: other");
        assertThat(Program.ofDistribution().run(password, command).output()).contains("VM 100 on n1");

        machines.shell(1, "tree:rm nodes/n1/qemu-server/100.conf");
        assertThat(Program.ofDistribution().run(password, command).output()).contains("pools are imported");
        assertThat(machines.shell(1, "tree:cat " + VM)).contains("vm-100-disk-0");
    }
}
