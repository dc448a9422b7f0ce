package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does with what the tree was. */
@Tag("system")
@Tag("safety")
class HistoryTest {
    private static final Pattern VERSION = Pattern.compile("(?m)^(\\d+) +\\S+ \\S+ +\\d+ +changed");

    @TempDir
    Path folder;

    private static String shell(TestCluster cluster, int node, String command)
            throws IOException, InterruptedException {
        return cluster.shell(node, command).output();
    }

    /** The newest version in which the file was written. */
    private static String version(TestCluster cluster, int node, String file) throws IOException, InterruptedException {
        var history = shell(cluster, node, "tree:history " + file);
        var found = VERSION.matcher(history);
        assertThat(found.find()).as(history).isTrue();
        return found.group(1);
    }

    @Test
    void changesAreRestoredAndMerged() throws Exception {
        try (var cluster = TestCluster.start(folder)) {
            whatOneNodeChangedIsKnownComparedAndRestoredOnAnother(cluster);
            changesInLocalModeAreMergedAndConflictsAreKeptUntilAcknowledged(cluster);
        }
    }

    private void whatOneNodeChangedIsKnownComparedAndRestoredOnAnother(TestCluster cluster) throws Exception {
        Files.createDirectories(cluster.file(1, "priv/keys"));
        Files.writeString(cluster.file(1, "storage.cfg"), "dir: local\n\tpath /srv\n");
        Files.writeString(cluster.file(1, "priv/keys/one"), "secret");
        cluster.awaitContent(2, "priv/keys/one", "secret");
        var good = version(cluster, 2, "storage.cfg");
        var all = version(cluster, 2, "priv/keys/one");
        Files.writeString(cluster.file(3, "storage.cfg"), "dir: local\n\tpath /tmp\n");
        Files.delete(cluster.file(3, "priv/keys/one"));
        Files.delete(cluster.file(3, "priv/keys"));
        cluster.awaitContent(2, "storage.cfg", "dir: local\n\tpath /tmp\n");

        assertThat(shell(cluster, 2, "tree:diff storage.cfg " + good)).contains("-    path /srv\n+    path /tmp\n");
        assertThat(shell(cluster, 2, "tree:restore storage.cfg@" + good))
                .contains("1 files written", "to undo, restore version");
        cluster.awaitContent(1, "storage.cfg", "dir: local\n\tpath /srv\n");
        Await.until("the folder is gone on n1", () -> Files.notExists(cluster.file(1, "priv/keys")));
        assertThat(shell(cluster, 1, "tree:rollback " + all)).contains("1 directories created");
        cluster.awaitContent(3, "priv/keys/one", "secret");
        assertThat(shell(cluster, 3, "status:log"))
                .contains("the cluster file system was restored from version " + all + " as");

        var past = cluster.file(2, ".history").resolve(good);
        assertThat(Files.readString(past.resolve("storage.cfg"))).isEqualTo("dir: local\n\tpath /srv\n");
        assertThat(shell(cluster, 2, "tree:history 'no such file'")).contains("not found in any retained version");
    }

    private void changesInLocalModeAreMergedAndConflictsAreKeptUntilAcknowledged(TestCluster cluster) throws Exception {
        Files.writeString(cluster.file(1, "common"), "common");
        cluster.awaitContent(3, "common", "common");
        cluster.kill(3);
        changeAlone(cluster, 3, "made on n3 alone", "mine", "both");
        Files.writeString(cluster.file(1, "both"), "made by the others");
        for (int i = 0; i < 40; i++) {
            Files.writeString(cluster.file(1, "theirs"), "made by the others " + i);
        }
        cluster.restart(3);
        cluster.awaitContent(3, "theirs", "made by the others 39");
        cluster.awaitContent(1, "mine", "made on n3 alone\n");

        Await.until(
                "n1 reports the conflict",
                () -> shell(cluster, 1, "tree:status").contains("has 1 conflict"));
        Await.until("it is logged", () -> shell(cluster, 2, "status:log").contains("conflicts: 1"));
        var conflicts = shell(cluster, 1, "tree:conflicts");
        assertThat(conflicts).contains("/both: changed on both sides");
        var id = conflicts.split(" ")[1];
        assertThat(cluster.file(1, "both")).hasContent("made by the others");
        assertThat(cluster.file(1, "priv/merge-conflicts/" + id + "/files/both"))
                .hasContent("made on n3 alone");
        shell(cluster, 1, "tree:acknowledge " + id);
        assertThat(shell(cluster, 1, "tree:status")).doesNotContain("conflict");

        assertThat(shell(cluster, 3, "tree:snapshots")).contains("lost1");
        assertThat(shell(cluster, 1, "tree:snapshots")).doesNotContain("lost");
        assertThat(shell(cluster, 3, "tree:diff / lost1")).contains("both", "added", "theirs");
        assertThat(Files.readString(cluster.file(3, ".history/lost1/mine"))).isEqualTo("made on n3 alone\n");
        shell(cluster, 3, "tree:restore both@lost1");
        cluster.awaitContent(1, "both", "made on n3 alone\n");
    }

    /** As an administrator who cannot reach the others and needs to go on. */
    private void changeAlone(TestCluster cluster, int node, String line, String... files)
            throws IOException, InterruptedException {
        var program = Program.ofDistribution();
        var home = cluster.home(node).toString();
        var process = program.start(folder.resolve("alone"), "node", "--local", "--home", home, "--name", "n" + node);
        try {
            for (var file : files) {
                Await.until(
                        "n" + node + " is writable alone",
                        () -> shell(cluster, node, "tree:put " + file + " '" + line + "'; tree:cat " + file)
                                .equals(line + "\n"));
            }
        } finally {
            process.destroy();
            process.onExit().join();
        }
    }
}
