package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.store.BlockingStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file system keeps a plugin's store across its changes, although the built-in store is installed and a refused version stays blocked. */
@Tag("system")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StorePluginUpdateTest {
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
                ring0_addr: 127.91.136.2
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static Path jar;

    @SuppressWarnings("NullAway.Init")
    private static LoneNode node;

    @BeforeAll
    static void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        jar = Files.createDirectories(directory.resolve("home/deploy")).resolve("store.jar");
        store("1.0.0").write(jar);
        node = LoneNode.start(directory, CONFIGURATION).awaitRing();
        awaitWrite("first");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void aHealthyUpdate() throws Exception {
        store("1.1.0").write(jar);

        awaitLog("1.1.0", "replaces");
        awaitWrite("healthy");
    }

    @Test
    void aSettingThatBlocks() throws Exception {
        assertThat(node.shell("plugin:settings set blocking bug=load --force").exitCode())
                .isNotZero();

        awaitWrite("setting");
        assertThat(node.shell("plugin:settings show blocking").output()).doesNotContain("load");
    }

    @ParameterizedTest
    @CsvSource({"1.2.0, open", "1.3.0, load"})
    void anUpdateThatBlocks(String version, String step) throws Exception {
        store(version).header("Bug", step).write(jar);

        awaitLog(version, "was refused");
        awaitWrite(version);
    }

    private static TestPlugin store(String version) {
        return TestPlugin.of("com.example.store", version, BlockingStore.class)
                .header("Rows", directory.resolve("rows").toString());
    }

    private static void awaitLog(String version, String outcome) {
        Await.within(
                Duration.ofMinutes(4),
                "the log has \"" + outcome + "\" for " + version,
                () -> Files.readString(node.home().resolve("log/quorate.log"))
                        .lines()
                        .anyMatch(line -> line.contains(version) && line.contains(outcome)));
    }

    /** Starts the node again if it exits, as systemd does. */
    private static void awaitWrite(String name) throws Exception {
        Await.within(Duration.ofMinutes(4), "the node accepts writes", () -> {
            if (!node.isRunning()) {
                node = LoneNode.start(directory, CONFIGURATION);
            }
            return node.shell("tree:mkdir " + name).exitCode() == 0;
        });
        assertThat(node.shell("tree:ls").output()).contains("first");
    }
}
