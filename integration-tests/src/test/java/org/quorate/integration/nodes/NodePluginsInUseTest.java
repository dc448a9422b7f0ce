package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.gate.LoggingSingleton;
import com.example.ring.SharedPortTransport;
import com.example.store.UnloadableStore;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose transport, compression, store and watchdog are plugins keeps them. */
@Tag("system")
class NodePluginsInUseTest {
    private static final String CONFIGURATION = """
            totem {
              version: 2
              cluster_name: used
              %s
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.91.137.1
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    @TempDir
    Path directory;

    @Test
    void theTransportIsKeptAndItsSingletonsDoNotOverlap() throws Exception {
        var deployed = deploy("transport", transport("1"));
        try (var node = start("transport: sharedport")) {
            Await.match("start 1", () -> Files.readString(directory.resolve("journal")));
            assertThat(install(node, transport("2"))).contains("is active on 1 node");
            Files.delete(deployed);
            Await.until(
                    "the file is forgotten",
                    () -> !node.shell("plugin:list").output().contains("is not used"));

            var refusal = "corosync.conf: totem.transport uses the transport sharedport";
            assertThat(node.shell("plugin:remove com.example.transport").toString())
                    .contains(refusal);
            assertThat(install(node, TestPlugin.of("com.example.transport", "3")))
                    .contains(refusal);
            assertThat(Files.readString(directory.resolve("journal")))
                    .matches("start 1( token \\d+\n)stop 1\\1start 2\\1");
            assertThat(node.shell("tree:put note written").exitCode()).isZero();
        }
    }

    @Test
    void compressionStoreAndWatchdogAreKept() throws Exception {
        Files.writeString(Files.createDirectories(directory.resolve("home/etc")).resolve("quorate.json"), """
                {"org.quorate.plugins.local": {"start.timeout.seconds": 5}, "org.quorate.ha": {"watchdog": "acme:mock"}}
                """);
        deploy("store", TestPlugin.of("com.example.store", "1", UnloadableStore.class));
        deploy(
                "watchdog",
                PluginGateTest.extension("com.example.watchdog", "watchdog.WatchdogProvider watchdog.type acme"));
        try (var node = start("transport: knet\nknet_compression_model: lz4")) {
            assertThat(install(node, TestPlugin.of("org.quorate.compression.lz4", "99")))
                    .contains("totem.knet_compression_model uses the model lz4");
            assertThat(install(node, TestPlugin.of("com.example.store", "2")))
                    .contains("uses the store of com.example.store");
            Await.match(
                    "com.example.watchdog +n1 +1.0.0 +active",
                    () -> node.shell("plugin:list").output());
            assertThat(install(node, TestPlugin.of("com.example.watchdog", "2")))
                    .contains("the setting 'watchdog' uses the type acme");
        }
    }

    @Test
    void aProductWithTheTransportIsUpgradedAndRestoredAsAWhole() throws Exception {
        var journal = directory.resolve("journal");
        Files.copy(
                product("1.0.0", "Healthy"),
                Files.createDirectories(directory.resolve("home/deploy")).resolve("acme.zip"));
        try (var node = start("transport: sharedport")) {
            Await.match("start 1", () -> Files.readString(journal));
            Await.match("active", () -> node.shell("plugin:list").output());

            assertThat(node.shell("plugin:install " + product("2.0.0", "Healthy"))
                            .toString())
                    .contains("is active on 1 node");
            assertThat(node.shell("plugin:install " + product("3.0.0", "Broken"))
                            .toString())
                    .contains("broken on purpose");

            Await.match(
                    "\\Astart 1( token \\d+\n)stop 1\\1start 2\\1stop 2\\1start 2\\1\\z",
                    () -> Files.readString(journal));
            assertThat(node.shell("tree:put note written").exitCode()).isZero();
        }
    }

    private Path product(String version, String singletonHeader) throws Exception {
        var file = directory.resolve("acme-" + version + ".zip");
        var parts = Map.of(
                "net",
                TestPlugin.of("com.example.net", version, SharedPortTransport.class),
                "job",
                TestPlugin.of("com.example.job", version, LoggingSingleton.class)
                        .header(singletonHeader, "yes")
                        .header("Journal", directory.resolve("journal").toString()));
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("feature.json"), """
                    {"feature-resource-version": "1.0", "id": "com.example:acme:%1$s",
                     "bundles": [{"id": "com.example:net:%1$s"}, {"id": "com.example:job:%1$s"}]}
                    """.formatted(version));
            var bundles = Files.createDirectory(zip.getPath("bundles"));
            for (var part : parts.entrySet()) {
                Files.copy(
                        part.getValue().write(directory.resolve("part.jar")),
                        bundles.resolve(part.getKey() + "-" + version + ".jar"));
            }
        }
        return file;
    }

    private TestPlugin transport(String version) {
        return TestPlugin.of("com.example.transport", version, SharedPortTransport.class, LoggingSingleton.class)
                .header("Journal", directory.resolve("journal").toString());
    }

    private Path deploy(String name, TestPlugin plugin) throws Exception {
        return plugin.write(
                Files.createDirectories(directory.resolve("home/deploy")).resolve(name + ".jar"));
    }

    private LoneNode start(String totem) throws IOException {
        return LoneNode.start(directory, CONFIGURATION.formatted(totem));
    }

    private String install(LoneNode node, TestPlugin plugin) throws Exception {
        Await.until(
                "the node accepts writes",
                () -> node.shell("tree:put ready yes").exitCode() == 0);
        Await.match("active|faulty", () -> node.shell("plugin:list").output());
        return node.shell("plugin:install " + plugin.write(directory.resolve("next.jar")))
                .toString();
    }
}
