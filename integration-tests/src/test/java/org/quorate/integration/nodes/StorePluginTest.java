package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.store.UnloadableStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node survives a store that cannot be loaded, and resumes with a corrected version. */
@Tag("system")
class StorePluginTest {
    private static final String CONFIGURATION = """
            totem {
              version: 2
              cluster_name: store
              transport: knet
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.91.136.1
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    @TempDir
    Path directory;

    @Test
    void anErrorInLoad() throws Exception {
        survives("load", "TreeStore.load threw java.lang.NoClassDefFoundError");
    }

    @Test
    void anErrorInTheConstructor() throws Exception {
        survives("open", "the creation of its TreeStore");
    }

    private void survives(String bug, String fault) throws Exception {
        var jar = Files.createDirectories(directory.resolve("home/deploy")).resolve("store.jar");
        TestPlugin.of("com.example.store", "1.0.0", UnloadableStore.class)
                .header("Bug", bug)
                .write(jar);
        try (var node = LoneNode.start(directory, CONFIGURATION)) {
            node.awaitRing();
            Await.match(
                    "casts no votes: the store of plugin com.example.store 1.0.0 could not be loaded",
                    () -> Files.readString(node.home().resolve("log/quorate.log")));
            assertThat(Files.readString(node.home().resolve("log/quorate.log")))
                    .contains("plugin com.example.store 1.0.0: " + fault);
            assertThat(node.shell("tree:ls").exitCode())
                    .as("the built-in store does not take over")
                    .isNotZero();
            // Once the health check of deploy/ has failed, its verdict on the component replaces the fault.
            assertThat(node.shell("plugin:list").output())
                    .contains("com.example.store", "other nodes are unknown")
                    .containsAnyOf(fault, "UnloadableStore failed with java.lang.NoClassDefFoundError");
            assertThat(node.shell("quorum:status").output()).containsPattern("Total votes: +0");

            TestPlugin.of("com.example.store", "1.0.1", UnloadableStore.class).write(jar);
            Await.until(
                    "the node accepts writes",
                    () -> node.shell("tree:mkdir resumed").exitCode() == 0);
            Await.match(
                    "com.example.store[^\\n]*1.0.1[^\\n]*active",
                    () -> node.shell("plugin:list").output());
        }
    }
}
