package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.nodes.ReleasedHome.PROGRAM;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.integration.corosync.Command;

/** The checks for the homes of release 0.2.0 and later, which are node n1 of a cluster of two. */
abstract class ReleasedClusterHomeChecks extends ReleasedHomeChecks {
    static final String REPLICA = "storage/var/lib/vz/images/101/vm-101-disk-0.raw";
    private static final Path RELEASED_NAMES =
            Path.of("../bundles/frontend/shell/src/main/resources/org/quorate/shell/names/released.txt");

    /** The position of the time of the last update in a file of RRD4J. All rows are relative to that time. */
    private static final int LAST_UPDATE = 56;

    private String fenceHistory = "";

    ReleasedClusterHomeChecks(String release) {
        super(release);
    }

    /** Unpacking gives the replica a new creation time. The measurements move to the last hour, because the API shows only recent ones. */
    @Override
    void beforeStart() throws IOException {
        var created = Files.readAttributes(released.home.resolve(REPLICA), BasicFileAttributes.class)
                .creationTime();
        released.replace("state/replication/guests/101", "@CREATED@", created.toString());
        try (var archive = new RandomAccessFile(
                released.home.resolve("state/rrd/node/n1.rrd").toFile(), "rw")) {
            archive.seek(LAST_UPDATE);
            archive.writeLong((Instant.now().getEpochSecond() / 60 - 5) * 60);
        }
    }

    @Override
    void afterStart() throws IOException, InterruptedException {
        Await.match("n2", () -> shell("fence:history"));
        fenceHistory = shell("fence:history");
        shell("fence:ack n2");
    }

    @Test
    void theQuorumDiskGivesItsVote() throws Exception {
        assertThat(shell("pvecm:status"))
                .containsPattern("Nodes: +1")
                .containsPattern("Expected votes: +3")
                .containsPattern("Total votes: +2");
    }

    @Test
    void theEarlierFencingIsKnown() {
        assertThat(fenceHistory).containsPattern("(?m)^n2 +off ");
    }

    @Test
    void theMergeConflictIsStillOpen() throws Exception {
        assertThat(shell("tree:conflicts")).contains("winner");
    }

    @Test
    void secondFactorsApply() throws Exception {
        Requires.programs("oathtool");
        // The replay protection would refuse every code on a machine whose clock is behind that of the archive.
        var factors = released.expected("files/priv/tfa.cfg").replaceFirst("\"last-count\":\\d+", "\"last-count\":1");
        shell("tree:put priv/tfa.cfg '" + factors + "'");
        var keys = released.expected("recovery-keys").lines().toList();
        try (var api = released.api()) {
            var login = "username=tom@pve&password=tom-password";
            assertThat(api.call("POST", "access/ticket", login).body()).contains("NeedTFA");
            assertThat(api.call("POST", "access/ticket", login + "&otp=" + keys.getFirst())
                            .statusCode())
                    .as("the used recovery key")
                    .isEqualTo(401);
            var code = Command.of("oathtool", "--totp", "-b", released.expected("totp-secret"))
                    .output()
                    .strip();
            for (var otp : List.of(code, keys.getLast())) {
                assertThat(api.call("POST", "access/ticket", login + "&otp=" + otp)
                                .body())
                        .contains("\"ticket\"")
                        .doesNotContain("NeedTFA");
            }
        }
    }

    @Test
    void pluginsRunAndTheRolloutCanBeRolledBack() throws Exception {
        Await.match("com.example.rolled +n1 +2.0.0 +active", () -> shell("plugin:list"));
        assertThat(shell("rolled:version")).isEqualTo("2.0.0\n");
        assertThat(shell("deployed:version")).isEqualTo("1.0.0\n");
        assertThat(shell("updated:version")).isEqualTo("2.0.0\n");
        shell("plugin:rollback com.example.rolled");
        assertThat(shell("rolled:version")).isEqualTo("1.0.0\n");
        assertThat(shell("json (bundle:update com.example.updated)"))
                .matches(
                        "\\{\"id\":\\d+,\"state\":\"ACTIVE\",\"version\":\"1.0.0\",\"name\":\"com.example.updated\"}\n");
    }

    @Test
    void haRecoversAGuestFromItsReplica() throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img");
        Await.match("vm:101 +started +n1", () -> shell("ha:status"));
        Await.match("running", () -> shell("qm:status 101"));
        assertThat(released.home.resolve(REPLICA)).hasSameBinaryContentAs(released.expectedFile("disk-101"));
    }

    /** Without the record of the previous boot, the node would not start the guest. */
    @Test
    void aGuestStartsAtBootWithItsPendingChange() throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img");
        assertThat(released.expected("files/nodes/n1/qemu-server/102.conf")).contains("memory: 16", "[PENDING]");
        Await.match("running", () -> shell("qm:status 102"));
        assertThat(shell("tree:cat nodes/n1/qemu-server/102.conf"))
                .contains("memory: 32")
                .doesNotContain("[PENDING]");
    }

    @Test
    void theLastReplicationAndTheMeasurementsAreKnown() throws Exception {
        try (var api = released.api()) {
            api.login("root@pam", "root-password");
            Await.match(
                    "\"last_sync\":" + released.expected("last-sync"),
                    () -> api.call("GET", "nodes/n1/replication/102-0/status", "")
                            .body());
            assertThat(api.call("GET", "nodes/n1/rrddata?timeframe=hour", "").body())
                    .contains(released.expected("measurements").lines().toList());
        }
    }

    @Test
    void everyEventIsInTheTimeline() throws Exception {
        var fields = "\"(id|event|message)\": ?\"[^\"]*\"";
        assertThat(released.expected("timeline.json")).contains("fence.confirmed", "plugin.swapped", "quorum.disk");
        assertThat(matches(fields, shell("json (events:timeline --limit 10000)")))
                .containsAll(matches(fields, released.expected("timeline.json")));
    }

    @Test
    void theBackupRestores() throws Exception {
        var target = released.directory.resolve("restored");
        var result = PROGRAM.run(
                "restore",
                "--home",
                target.toString(),
                released.directory.resolve("backup.tar.gz").toString());
        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(released.differences(target, List.of())).isEmpty();
        for (var file : List.of("etc/authkey", "etc/corosync.conf", "deploy/deployed-1.0.0.jar")) {
            assertThat(target.resolve(file)).hasSameBinaryContentAs(released.home.resolve(file));
        }
    }

    @Test
    void everyReleasedCommandExistsAndKeepsItsShortName() throws Exception {
        released.api().close();
        Await.match("\\d", () -> shell("ssh:port"));
        var names = Files.readAllLines(RELEASED_NAMES).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .filter(line -> !line.startsWith("notification:")) // a product, which ReleasedSurfaceTest installs
                .map(line -> line.split(": ", 2))
                .flatMap(line -> matches("\\S+", line[1]).stream().map(name -> line[0] + ":" + name))
                .toList();
        assertThat(shell("each $.commands { echo $it }").lines()).containsAll(names);
        assertThat(shell("port")).isEqualTo(shell("rest:port"));
    }
}
