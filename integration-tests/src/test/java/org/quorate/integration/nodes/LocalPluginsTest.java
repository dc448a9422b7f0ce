package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.deploy.BlockedActivator;
import com.example.deploy.BlockedComponent;
import com.example.deploy.ThrowingComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces built-in bundles and deploys faulty plugins on one node with a ring. */
@Tag("system")
class LocalPluginsTest {
    private static final Program PROGRAM = Program.ofDistribution();
    private static final String CONFIGURATION = """
            totem {
              version: 2
              cluster_name: plugins
              transport: udpu
              crypto_cipher: none
              crypto_hash: none
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.91.83.1
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    @TempDir
    Path home;

    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void configure() throws IOException {
        Files.createDirectories(home.resolve("deploy"));
        Files.writeString(Files.createDirectories(home.resolve("etc")).resolve("corosync.conf"), CONFIGURATION);
    }

    @AfterEach
    void kill() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void builtInBundlesAreReplacedAndStayReplacedExceptInSafeMode() throws Exception {
        var names = List.of("org.quorate.ha", "org.quorate.fence", "org.quorate.clusterfs.sqlite");
        start();
        var ring = ring();
        for (var name : names) {
            var newer = NewerBundle.of(name, home.resolve("newer.jar"));
            Files.move(newer, home.resolve("deploy").resolve(name + ".jar"));
        }
        try (var stock = Files.newDirectoryStream(
                PROGRAM.path().resolveSibling("../system").normalize(), "org.apache.felix.{log,metatype}-*.jar")) {
            for (var jar : stock) {
                Files.copy(jar, home.resolve("deploy").resolve(jar.getFileName()));
            }
        }
        Await.until(
                "all are processed",
                () -> count("replaces version") == names.size() && count("not newer than the built-in") == 2);
        assertReplaced(names);
        assertThat(ring()).isEqualTo(ring);
        assertThat(log().lines().filter(line -> line.contains(" ERROR "))).hasSize(2);

        stop();
        start();
        assertReplaced(names);

        stop();
        start("--safe-mode");
        assertThat(log()).contains("safe mode: no plugin is started");
        assertThat(shell("bundle:list")).doesNotContain(NewerBundle.VERSION);
    }

    @Test
    void faultyPluginsBlockNeitherOthersNorARestartNorTheShutdown() throws Exception {
        Files.writeString(
                home.resolve("etc/quorate.json"),
                "{ \"org.quorate.plugins.local\": { \"start.timeout.seconds\": 4 } }");
        TestPlugin.of("com.example.a", "1", BlockedActivator.class)
                .header("Bundle-Activator", BlockedActivator.class.getName())
                .write(home.resolve("deploy/a.jar"));
        TestPlugin.of("com.example.b", "1", BlockedComponent.class).write(home.resolve("deploy/b.jar"));
        TestPlugin.of("com.example.c", "1", ThrowingComponent.class).write(home.resolve("deploy/c.jar"));
        TestPlugin.of("com.example.d", "1").write(home.resolve("deploy/d.jar"));
        start();
        Await.until("the healthy plugin runs", () -> count("com.example.d 1.0.0 is installed") == 1);
        Await.match(
                "(?s).*com.example.a .*failed.*did not return.*com.example.b .*failed.*did not return"
                        + ".*com.example.c .*failed.*no licence.*com.example.d .*active.*",
                () -> shell("plugin:list"));

        shell("node:restart");
        Await.until("it runs again", () -> count("com.example.d 1.0.0 is installed") == 2);
        stop();
        assertThat(log()).contains("com.example.a 1.0.0 is blocked; the node stops without waiting");
    }

    private void assertReplaced(List<String> names) throws Exception {
        var bundles = shell("bundle:list");
        for (var name : names) {
            assertThat(bundles.lines().filter(line -> line.strip().endsWith(" " + name)))
                    .singleElement()
                    .asString()
                    .contains("ACTIVE", NewerBundle.VERSION);
        }
        awaitReady();
    }

    private void start(String... flags) throws IOException {
        var words = Stream.concat(Stream.of("node", "--home", home.toString(), "--name", "n1"), Stream.of(flags));
        processes.add(PROGRAM.start(home.resolve("output"), words.toArray(String[]::new)));
        awaitReady();
    }

    private void awaitReady() {
        Await.until("the node is ready", () -> {
            var state = shell("node:state");
            return state.contains("tree=synced") && state.contains("quorate=yes");
        });
    }

    private void stop() {
        var process = processes.getLast();
        process.destroy();
        Await.until("the node has exited", () -> !process.isAlive());
        assertThat(process.exitValue()).isZero();
    }

    private List<String> ring() throws Exception {
        return shell("ring:status")
                .lines()
                .filter(line -> line.startsWith("Ring ID"))
                .toList();
    }

    private String shell(String command) throws IOException, InterruptedException {
        return ShellCalls.run(home, command).output();
    }

    private long count(String text) throws IOException {
        return log().lines().filter(line -> line.contains(text)).count();
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("log/quorate.log"));
    }
}
