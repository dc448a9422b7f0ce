package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.kit.Greeter;
import com.example.kit.Pinger;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.quorate.plugin.kit.Await;
import org.quorate.plugin.kit.ClusterExtension;

/** The test cluster of the plugin kit, used as a plugin's author would. */
@Tag("system")
class ClusterExtensionTest {
    @TempDir
    static Path directory;

    @BeforeAll
    static void buildThePluginAsMavenDoes() throws Exception {
        System.setProperty(ClusterExtension.DISTRIBUTION, "../distribution/target/quorate");
        TestPlugin.of("com.example.pinger", "1.0.0", Pinger.class).write(directory.resolve("pinger.jar"));
        try (var jar = FileSystems.newFileSystem(greeter("1.0.0"));
                var entries = Files.walk(jar.getPath("/"))) {
            for (var entry : entries.toList()) {
                Files.copy(entry, Path.of(directory + "/classes" + entry));
            }
        }
    }

    private static Path greeter(String version) throws Exception {
        return TestPlugin.of("com.example.greeter", version, Greeter.class).write(directory.resolve(version + ".jar"));
    }

    @Nested
    class OneNode {
        @RegisterExtension
        final ClusterExtension cluster =
                ClusterExtension.ofNodes(1).withRest().withPlugin(directory.resolve("classes"));

        @Test
        void aDirectoryOfClassesServesCommandsAndRoutesAndCanBeUpdated() throws Exception {
            var node = cluster.node(1);
            assertThat(node.shell("greeter:greet")).isEqualTo("hello");
            assertThat(node.tryShell("tree:cat missing").errors()).contains("missing");
            assertThatThrownBy(() -> node.shell("tree:cat missing")).hasMessageContaining("on n1 exited with 1");

            var rest = node.rest();
            Await.untilAsserted(() -> assertThat(rest.get("greeter").body()).contains("hello"));
            assertThat(rest.post("/greeter", Map.of("text", "a&b=ü")).body()).contains("a&b=ü");
            assertThat(rest.anonymous().get("greeter").status()).isEqualTo(401);

            cluster.deploy(greeter("1.1.0"));
            assertThat(node.shell("bundle:list").lines().filter(line -> line.contains("com.example.greeter")))
                    .singleElement()
                    .asString()
                    .contains("1.1.0");
        }
    }

    @Nested
    class ThreeNodes {
        @RegisterExtension
        final ClusterExtension cluster = ClusterExtension.ofNodes(3).withPlugin(directory.resolve("pinger.jar"));

        @Test
        void aKilledNodeLeavesAndReturnsWithItsPlugin() throws Exception {
            cluster.node(3).kill();
            cluster.awaitQuorum();
            cluster.node(1).shell("tree:put note written");
            cluster.node(3).start();
            cluster.awaitQuorum();
            assertThat(cluster.node(3).shell("tree:cat note")).isEqualTo("written");
            assertThat(cluster.node(3).shell("pinger:ping")).isEqualTo("pong");
        }
    }

    @Nested
    class TwoNodes {
        @RegisterExtension
        final ClusterExtension cluster = ClusterExtension.ofNodes(2).withRest().withTransport("knet");

        @Test
        void restWorksAgainAfterARestart() throws Exception {
            cluster.node(2).restart();
            cluster.awaitQuorum();
            assertThat(cluster.node(2).rest().get("cluster/status").body()).contains("n1", "n2");
        }
    }

    /** Fails on purpose. */
    @Disabled("run by aFailureShowsTheLogsAndLeavesNoProcess")
    static class Failing {
        @RegisterExtension
        static final ClusterExtension CLUSTER = ClusterExtension.ofNodes(1);

        @Test
        void fails() {
            throw new AssertionError(CLUSTER.node(1).home());
        }
    }

    @Test
    void aFailureShowsTheLogsAndLeavesNoProcess() throws Exception {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Failing.class))
                .configurationParameter("junit.jupiter.conditions.deactivate", "org.junit.*DisabledCondition")
                .build();
        LauncherFactory.create().execute(request, listener);

        var failure = listener.getSummary().getFailures().getFirst().getException();
        var home = Path.of(String.valueOf(failure.getMessage()));
        var pid = Files.readString(home.resolve("run/quorate.pid")).strip();
        assertThat(ProcessHandle.of(Long.parseLong(pid))).isEmpty();
        assertThat(failure.getSuppressed()[0]).hasMessageContainingAll(home + "/log/quorate.log", "INFO");
        try (var kept = Files.walk(home.getParent())) {
            for (var path : kept.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
