package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Program.Result;

/** {@code quorate backup}, {@code restore} and {@code report} with node processes. */
@Tag("system")
@Tag("safety")
class BackupTest {
    private static final Program QUORATE = Program.ofDistribution();
    private static final Program TAR = new Program(Path.of("/usr/bin/tar"));

    @TempDir
    Path directory;

    private static String succeed(Result result) {
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    @Test
    void aReportOfARunningNodeHasItsStatusAndNoSecrets() throws Exception {
        try (var node = LocalNode.start(directory, "n1")) {
            node.sh("mkdir -p ha priv/fence && echo ZQfile >priv/fence/bmc.pw"
                    + " && echo 'device bmc fence_absent ip=127.0.0.1 password=ZQinline' >ha/fence.cfg");
            node.shell("ha:add ocf:web agent=absent:absent state=ignored dsn=ZQoption");
            node.shell("status:write 'an agent printed ZQfile, ZQinline and ZQoption'");
            var archive = directory.resolve("report.tar.gz").toString();

            succeed(QUORATE.run("report", "--home", node.home().toString(), archive));

            assertThat(succeed(TAR.run("-xOf", archive)))
                    .contains("tree=synced", "an agent printed ***, *** and ***", "org.quorate.api")
                    .doesNotContain("ZQ");
            assertThat(succeed(TAR.run("-xOf", archive, "--wildcards", "*/status/*-*.txt")))
                    .doesNotContainIgnoringCase("command not found");
        }
    }

    @Test
    void oneNodeRejoinsAndTheWholeClusterGoesBack() throws Exception {
        var archive = directory.resolve("n1.tar.gz").toString();
        try (var cluster = TestCluster.start(directory.resolve("cluster"))) {
            var first = cluster.home(1).toString();
            Files.writeString(cluster.file(1, "notes"), "saved");
            succeed(QUORATE.run("backup", "--home", first, archive));
            assertThat(succeed(TAR.run("-tf", archive)))
                    .contains("db/history.db", "etc/corosync.conf", "state/ringid_1");
            assertThat(QUORATE.run("restore", "--home", first, archive).toString())
                    .contains("exit code 1", "is running");

            // Only n1 and n3 have this change. Then n1 loses its disk, and n3 is down.
            cluster.end(2);
            cluster.awaitMembers(1, 2);
            succeed(cluster.shell(1, "tree:put notes later"));
            cluster.end(1);
            cluster.end(3);
            Files.move(cluster.home(1), directory.resolve("lost"));
            succeed(QUORATE.run("restore", "--home", first, archive));
            cluster.restart(1);
            cluster.restart(2);
            cluster.awaitMembers(1, 2);
            Await.until(
                    "n1 is synchronized",
                    () -> cluster.shell(1, "node:state").output().contains("tree=synced"));
            assertThat(cluster.shell(2, "tree:put notes lost").exitCode()).isNotZero();
            assertThat(cluster.log(1)).contains("from a backup");
            cluster.restart(3);
            cluster.awaitVotes(1, 3);
            for (int node = 1; node <= 3; node++) {
                cluster.awaitContent(node, "notes", "later\n");
            }

            for (int node = 1; node <= 3; node++) {
                cluster.end(node);
            }
            for (int node = 1; node <= 3; node++) {
                succeed(QUORATE.run(
                        "restore",
                        "--cluster",
                        "--shared",
                        "--home",
                        cluster.home(node).toString(),
                        archive));
            }
            cluster.restart(2);
            cluster.restart(3);
            cluster.awaitVotes(2, 2);
            Await.until(
                    "a majority writes",
                    () -> cluster.shell(2, "tree:put more after").exitCode() == 0);
            cluster.restart(1);
            cluster.awaitContent(1, "more", "after\n");
            assertThat(cluster.file(1, "notes")).hasContent("saved");
            assertThat(succeed(cluster.shell(1, "tree:history notes"))).contains("notes");
        }
    }
}
