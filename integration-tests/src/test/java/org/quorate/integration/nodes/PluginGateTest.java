package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.gate.AnyExtension;
import com.example.gate.LibraryAgent;
import com.example.gate.LoggingSingleton;
import com.example.gate.library.Library;
import com.example.rollout.ExampleAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The health gate of rollouts, on one cluster of two nodes. */
@Tag("system")
class PluginGateTest {
    @TempDir
    static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.startTwo(directory.resolve("cluster"));
        succeed("tree:mkdir ha");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void noRolloutDisablesFencing() throws Exception {
        put("ha/fence.cfg", "device pdu fence_library\nconnect pdu node=n2\n");
        Await.match("agent fence_library is not installed", () -> cluster.log(1));
        succeed(install(library("1")));
        var driver = install(TestPlugin.of("com.example.driver", "1", LibraryAgent.class));
        succeed(driver + " --nodes n1");
        put("ha/fence.cfg.new", "device pdu fence_library\nconnect pdu node=n1\n");
        assertThat(succeed("fence:pending")).contains("n2 may be unable to fence with fence_library");
        succeed(driver);
        assertThat(succeed("fence:pending; fence:discard")).doesNotContain("may be unable");
        Await.match("node n2 can be fenced by pdu again", () -> cluster.log(1));

        assertThat(refused(install(library("2"))))
                .contains("it breaks com.example.driver", "incompatible library")
                .doesNotContain(": healthy");
        assertThat(refused(install(TestPlugin.of("com.example.driver", "2", ExampleAgent.class))))
                .contains("ha/fence.cfg: device pdu uses the agent fence_library", "give it another agent");
        assertThat(refused("plugin:remove com.example.library")).contains("com.example.driver");
        assertThat(refused("plugin:remove com.example.driver")).contains("device pdu");

        for (int node = 1; node <= 2; node++) {
            assertThat(cluster.shell(node, "fence:check").output()).containsPattern("pdu +fence_library .* on\\b");
        }
        Await.match("(?s)(com.example.driver +n. +1.0.0 +active.*){2}", () -> succeed("plugin:list"));
    }

    @Test
    void aSingletonIsUpgradedWithinItsTermAndABrokenOneIsRefused() throws Exception {
        var journal = directory.resolve("journal");
        assertThat(refused(install(singleton("1", journal).header("Broken", "yes"))))
                .contains("broken on purpose");
        succeed(install(singleton("2", journal)));
        succeed(install(singleton("3", journal)));
        assertThat(refused(install(singleton("4", journal).header("Broken", "yes"))))
                .contains("broken on purpose");

        Await.match(
                "\\Astart 2( token \\d+\n)stop 2\\1start 3\\1stop 3\\1start 3\\1\\z", () -> Files.readString(journal));
        succeed("plugin:remove com.example.leader");
    }

    @Test
    void aSingletonThatThrowsAfterAChangeOfLeaderIsReported() throws Exception {
        var journal = directory.resolve("handover");
        var healthy = singleton("5", journal).write(cluster.home(1).resolve("deploy/leader.jar"));
        Await.match("start 5", () -> Files.readString(journal));
        var broken = singleton("6", journal)
                .header("Broken", "yes")
                .write(cluster.home(2).resolve("deploy/leader.jar"));
        Await.match("plugin com.example.leader 6.0.0 is installed", () -> cluster.log(2));

        Files.delete(healthy);

        Await.match("com.example.leader +n2 +6.0.0 +faulty.*broken on purpose", () -> succeed("plugin:list"));
        Await.match(
                "com.example.leader has had a fault",
                () -> cluster.shell(2, "health:doctor").output());
        Files.delete(broken);
        Await.until("the plugin is removed", () -> !succeed("plugin:list").contains("com.example.leader"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            storage.StorageDriver quorate.storage.type acme | storage.cfg      | acme: san  | storage san
            ha.ResourceRuntime ha.type acme                 | ha/resources.cfg | acme: web  | resource acme:web
            access.RealmPasswords realm.type acme           | domains.cfg      | acme: corp | realm corp
            """)
    void aPluginStaysWhileAFileUsesIt(String extension, String file, String content, String entry) throws Exception {
        succeed(install(extension("com.example.used", extension)));
        put(file, content + "\n");

        assertThat(refused("plugin:remove com.example.used")).contains(file + ": " + entry + " uses");

        succeed("tree:rm " + file);
        succeed("plugin:remove com.example.used");
    }

    @Test
    void aReplacementMustKeepTheGuestRuntime() throws Exception {
        succeed("tree:mkdir nodes/offline; tree:mkdir nodes/offline/lxc");
        put("nodes/offline/lxc/100.conf", "memory: 16\n");

        assertThat(refused(install(TestPlugin.of("org.quorate.guest.lxc", "99"))))
                .contains("lxc/100.conf: the guest uses the runtime lxc");
    }

    static TestPlugin extension(String name, String extension) {
        return TestPlugin.of(name, "1", AnyExtension.class)
                .header("Extension", "org.quorate.spi." + extension)
                .header("DynamicImport-Package", "org.quorate.*");
    }

    private static TestPlugin library(String version) {
        return TestPlugin.of("com.example.library", version, Library.class)
                .header("-exportcontents", Library.class.getPackageName());
    }

    private static TestPlugin singleton(String version, Path journal) {
        return TestPlugin.of("com.example.leader", version, LoggingSingleton.class)
                .header("Journal", journal.toString());
    }

    private static String install(TestPlugin plugin) throws Exception {
        return "plugin:install " + plugin.write(Files.createTempFile(directory, "plugin", ".jar"));
    }

    private static void put(String path, String content) throws Exception {
        succeed("tree:put " + path + " '" + content + "'");
    }

    private static String succeed(String command) throws IOException, InterruptedException {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    private static String refused(String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        return result.toString();
    }
}
