package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.gate.ParameterAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes whose bundles start, but that would end a function. One cluster of two nodes. */
@Tag("system")
class PluginFunctionsTest {
    @TempDir
    static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        var homes = directory.resolve("cluster");
        for (var node : List.of("n1", "n2")) {
            Files.writeString(
                    Files.createDirectories(homes.resolve(node + "/etc")).resolve("quorate.json"),
                    "{\"org.quorate.plugins.local\": {\"start.timeout.seconds\": 10}}");
        }
        cluster = TestCluster.startTwoWithRest(homes, "udpu");
        succeed(install("1", "address"));
        succeed(
                "tree:mkdir ha; tree:put ha/fence.cfg 'device pdu fence_gateway address=a\nconnect pdu node=n1\nconnect pdu node=n2'");
        awaitFencing();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @AfterEach
    void bothNodesStillFence() {
        awaitFencing();
    }

    private static void awaitFencing() {
        for (int node : List.of(1, 2)) {
            Await.match(
                    "(?s)(pdu +fence_gateway [^\\n]* on\\b.*){2}",
                    () -> cluster.shell(node, "fence:check").output());
        }
    }

    @ParameterizedTest
    @CsvSource({"2, host, address", "3, address login, login is not set"})
    void anAgentMustAcceptTheConfiguredParameters(String version, String parameters, String cause) throws Exception {
        assertThat(refused(install(version, parameters)))
                .contains("it breaks", "pdu", cause)
                .doesNotContain(": healthy");
    }

    @Test
    void aMountBundleWithAnUnloadableClassIsRefused() throws Exception {
        try (var jars = Files.newDirectoryStream(
                Program.ofDistribution().path().resolveSibling("../system"), "org.quorate.clusterfs.fuse-*.jar")) {
            var jar =
                    BundleFault.UNLOADABLE_CLASS.write(jars.iterator().next(), "9.0.0", directory.resolve("mount.jar"));
            assertThat(refused("plugin:install " + jar)).contains("cannot be loaded", "missing/Base");
        }
        for (int node : List.of(1, 2)) {
            Files.writeString(cluster.file(node, "written"), "on n" + node);
            cluster.awaitContent(3 - node, "written", "on n" + node);
        }
    }

    @Test
    void aVersionNumberHasOneContent() throws Exception {
        var other = agent("1", "address").header("Rebuilt", "yes").write(directory.resolve("rebuilt.jar"));
        assertThat(refused("plugin:install " + other)).contains("already installed with other content");

        var deployed = cluster.home(1).resolve("deploy/plain.jar");
        TestPlugin.of("com.example.plain", "1").write(deployed);
        Await.match("plugin com.example.plain 1.0.0 is installed", () -> cluster.log(1));
        var rebuilt = TestPlugin.of("com.example.plain", "1").header("Rebuilt", "yes");
        assertThat(refused("bundle:update com.example.plain " + rebuilt.write(directory.resolve("plain.jar"))))
                .contains("already installed with other content");
        rebuilt.write(deployed);
        Await.match("plain.jar.*already installed with other content", () -> cluster.log(1));
        Files.delete(deployed);
    }

    @Test
    void settingsThatEndFencingOnAnyNodeAreRefused() throws Exception {
        succeed("plugin:settings set gateway host=gw1");
        cluster.skipLogs();
        assertThat(refused("plugin:settings set gateway host=typo"))
                .contains("n1 refused", "no route to the gateway", "nothing was changed");
        assertThat(cluster.log(2)).doesNotContain("no route to the gateway");
        assertThat(refused("plugin:settings set gateway host=gw-except-n2"))
                .contains("n2 refused", "the previous settings were restored");
        for (int node : List.of(1, 2)) {
            Await.match(
                    "host = gw1 ",
                    () -> cluster.shell(node, "plugin:settings show gateway").output());
        }

        // An edit of the file has no command that could restore it. Each node keeps the previous values, also after a
        // restart.
        var file = cluster.file(1, "priv/quorate/config/gateway.json");
        Files.writeString(file, "{\"host\": \"typo\"}");
        for (int node : List.of(1, 2)) {
            Await.match(
                    "settings of gateway were refused",
                    () -> cluster.shell(node, "plugin:settings show gateway").output());
        }
        cluster.kill(2);
        cluster.restart(2);
        awaitFencing();
        Await.until(
                "the settings are reset",
                () -> cluster.shell(1, "plugin:settings reset gateway").exitCode() == 0);
        Await.until(
                "the finding has ended",
                () -> !cluster.shell(1, "health:doctor").output().contains("were refused"));
    }

    @Test
    void aNodeThatDiesWhileItTestsSettingsStartsWithThePreviousOnes() throws Exception {
        succeed("plugin:settings set gateway host=gw2");
        cluster.skipLogs();
        Files.writeString(cluster.file(1, "priv/quorate/config/gateway.json"), "{\"host\": \"blackhole\"}");
        Await.match("settings of gateway: updated", () -> cluster.log(2));
        cluster.kill(2);
        cluster.restart(2);
        awaitFencing();
        assertThat(cluster.shell(2, "plugin:settings show gateway").output()).contains("host = gw2 ", "were refused");
        succeed("plugin:settings reset gateway");
    }

    /** The restored value does not work on n1, which has accepted the change that n2 refuses. */
    @Test
    void allNodesReturnToTheSameSettings() throws Exception {
        var devices = Files.readString(cluster.file(1, "ha/fence.cfg"));
        succeed("tree:rm ha/fence.cfg; plugin:settings set gateway host=gw-except-n1");
        Files.writeString(cluster.file(1, "ha/fence.cfg"), devices);
        Await.match(
                "pdu +fence_gateway .* on\\b",
                () -> cluster.shell(2, "fence:check").output());
        Await.match("no route", () -> cluster.shell(1, "fence:check").output());

        assertThat(refused("plugin:settings set gateway host=gw-except-n2")).contains("n2 refused");
        for (int node : List.of(1, 2)) {
            assertThat(cluster.shell(node, "plugin:settings show gateway").output())
                    .contains("host = gw-except-n1 ")
                    .doesNotContain("refused");
        }
        succeed("plugin:settings reset gateway");
    }

    /** The device does not answer for the first node of its connections. */
    @Test
    void aDeviceIsProbedForAnotherNodeIfOneIsDown() throws Exception {
        var devices = Files.readString(cluster.file(1, "ha/fence.cfg"));
        Files.writeString(
                cluster.file(1, "ha/fence.cfg"),
                devices.replace("connect pdu node=n1", "connect pdu node=a0 address=down\nconnect pdu node=n1"));
        for (int node : List.of(1, 2)) {
            Await.match("a0", () -> cluster.shell(node, "fence:status").output());
        }
        assertThat(refused(install("4", "address login"))).contains("n2: ", "login is not set");
        Files.writeString(cluster.file(1, "ha/fence.cfg"), devices);
    }

    private static TestPlugin agent(String version, String parameters) {
        return TestPlugin.of("com.example.gateway", version, ParameterAgent.class)
                .header("Parameters", parameters);
    }

    private static String install(String version, String parameters) throws Exception {
        return "plugin:install " + agent(version, parameters).write(directory.resolve(version + ".jar"));
    }

    private static void succeed(String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }

    private static String refused(String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        return result.output();
    }
}
