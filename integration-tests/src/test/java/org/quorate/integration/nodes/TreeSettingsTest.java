package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings of bundles from the tree, as an administrator makes them: here the limit of the tree, which {@code df} shows. */
@Tag("system")
class TreeSettingsTest {
    private static final String FOR_ALL = "quorate/config/";
    private static final String FOR_THIS = "nodes/n1/quorate/config/";
    private static final String TREE = "org.quorate.clusterfs.json";
    private static final String LIMIT = "df -m --output=size . | tail -1";
    private static final int OWN_LIMIT = 128;

    @TempDir
    static Path folder;

    private static LocalNode node;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("home/etc")).resolve("quorate.json"), """
                {
                  ":configurator:resource-version": 1,
                  ":configurator:symbolic-name": "node", ":configurator:version": "1.0.0",
                  "org.quorate.clusterfs": { "deadline.ms": 20000 },
                  "org.quorate.settings.replicated": {
                    "pids:String[]": ["org.quorate.clusterfs", "org.quorate.settings.replicated"]
                  }
                }
                """);
        node = LocalNode.start(folder, "n1");
        node.sh("mkdir -p " + FOR_ALL + " " + FOR_THIS);
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    @BeforeEach
    void removeAll() {
        remove(FOR_ALL + "*.json " + FOR_THIS + "*.json");
        untilLimit(OWN_LIMIT);
    }

    /** A change of these settings exchanges the tree service; who comes in that moment tries again. */
    private static void put(String path, String text) {
        Await.until(path + " is written", () -> {
            Files.writeString(node.mount().resolve(path), text);
            return true;
        });
    }

    private static void remove(String paths) {
        Await.until(paths + " are removed", () -> node.run("rm -f " + paths).status() == 0);
    }

    private static String mebibytes(int limit) {
        return "{ \"max.bytes\": " + ((long) limit << 20) + " }";
    }

    private static void untilLimit(int mebibytes) {
        Await.until(
                "the limit is " + mebibytes + " MiB",
                () -> node.run(LIMIT).output().equals(Integer.toString(mebibytes)));
    }

    private static String log() throws IOException {
        return Files.readString(node.home().resolve("log/quorate.log"));
    }

    @Test
    void aFileForAllNodesIsUsedOneForThisNodeGoesBeforeItAndBothAreLetGo() {
        put(FOR_ALL + TREE, mebibytes(200));
        untilLimit(200);
        put(FOR_THIS + TREE, "// a larger disk\n" + mebibytes(300));
        untilLimit(300);
        remove(FOR_THIS + TREE);
        untilLimit(200);
        remove(FOR_ALL + TREE);
        untilLimit(OWN_LIMIT);
    }

    @Test
    void aBadFileChangesNothingAndAllNodesAreToldWhereItIsBad() throws Exception {
        put(FOR_ALL + TREE, mebibytes(200));
        untilLimit(200);
        put(FOR_ALL + TREE, "{ \"max.bytes\": 1048576,\n }");
        untilTold(FOR_ALL + TREE + ": line 2, column ");
        put(FOR_ALL + TREE, "{ \"max.bytes\": \"much\" }");
        untilTold(FOR_ALL + TREE + ": 'max.bytes': found 'much', must be a whole number; the previous settings stay");
        put(FOR_ALL + TREE, "{ \"max_bytes\": 1048576 }");
        untilTold(FOR_ALL + TREE
                + ": 'max_bytes': is unknown; valid keys are deadline.ms, max.bytes, max.entries, max.file.bytes");
        assertThat(node.sh(LIMIT)).isEqualTo("200");
        put(FOR_ALL + TREE, mebibytes(250));
        untilLimit(250);
    }

    private static void untilTold(String words) {
        Await.until(
                "the log of the cluster has " + words,
                () -> node.shell("status:log").contains(words));
    }

    @Test
    void whatTheNodeDoesNotAllowIsNotUsedAndNoFileCanAllowIt() throws Exception {
        put(FOR_ALL + "org.quorate.settings.replicated.json", "{ \"pids\": [\"org.quorate.clusterfs.sqlite\"] }");
        put(FOR_ALL + "org.quorate.clusterfs.sqlite.json", "{ \"synchronous\": \"NORMAL\" }");
        put(FOR_ALL + TREE, mebibytes(200));
        untilLimit(200);
        remove(FOR_ALL + TREE);
        untilLimit(OWN_LIMIT); // so the first look at all of them is over
        assertThat(log())
                .contains(
                        "settings of org.quorate.clusterfs.sqlite: the cluster-wide settings are ignored, because 'pids'")
                .doesNotContain("settings of org.quorate.clusterfs.sqlite: using the cluster-wide settings")
                .doesNotContain("settings of org.quorate.settings.replicated: using the cluster-wide settings");
    }
}
