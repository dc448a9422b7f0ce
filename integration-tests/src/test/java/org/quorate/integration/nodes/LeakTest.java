package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.leaks.Forgetful;
import com.example.leaks.LeakProbe;
import com.example.rest.FaultyResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates of a bundle leave no class loader, thread or heap behind. {@code -Dleak.bundles=A,B} selects the bundles. */
@Tag("system")
class LeakTest {
    private static final String CONFIGURATION = """
            totem {
              version: 2
              cluster_name: leaks
              transport: knet
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.91.135.1
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    /** The session runs in the first, and the node's other services depend on the second. */
    private static final Set<String> NOT_SWAPPABLE = Set.of("org.quorate.shell", "org.quorate.node.runtime");

    /** Passes objects of the bundles through the shell, which might cache their classes. */
    private static final String COMMANDS =
            "tree:status; tree:history -n 1; quorum:status; ring:status; fence:status; ha:status; inventory:list; task:list";

    /** Pools and pollers of the JDK and the framework, which are bounded and start on demand. */
    private static final Pattern POOLED =
            Pattern.compile("ForkJoinPool.*|FelixResolver.*|PromiseFactory.*|.*Poller|process reaper|job controller.*");

    /** Threads that start with their first task. A second thread of the same name counts as a leak. */
    private static final List<String> ON_DEMAND =
            List.of("quorate-clusterfs-checkpoint", "quorate-events-writer", "quorate-ring-id");

    /** Measurements of one node differ by up to 1.6 MiB. Class loaders and threads are counted exactly. */
    private static final long HEAP_TOLERANCE_BYTES = 2 << 20;

    private static final String PASSWORD = "a long secret";

    private static LoneNode node;

    private record Usage(String oldLoaders, List<String> threads, long heapBytes) {}

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        TestPlugin.of("com.example.leaks", "1.0.0", LeakProbe.class)
                .write(Files.createDirectories(directory.resolve("home/deploy")).resolve("probe.jar"));
        node = LoneNode.start(directory, CONFIGURATION);
        Await.until(
                "the node accepts writes",
                () -> node.shell("leak:settle; " + COMMANDS).exitCode() == 0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void threeUpdatesOfEachBundleLeaveNoClassLoaderOrThread() throws Exception {
        var bundles = swappable();
        var before = measure();
        var script = new StringBuilder();
        bundles.forEach(bundle -> script.append(("leak:replace " + bundle + "; ").repeat(3)));
        run(script + COMMANDS);
        awaitReturnTo(before);
    }

    @Test
    void aPluginWithBlockedCallbacksLosesItsLockAndWatchWhenItStops() throws Exception {
        var before = measure();
        var jar = TestPlugin.of("com.example.forgetful", "1.0.0", Forgetful.class)
                .write(node.home().resolve("deploy/forgetful.jar"));
        Await.match("forgotten", () -> run("tree:locks"));
        run("leak:settle");
        for (var callback : List.of("QuorumListener.quorumChanged", "TreeListener", "ClusterTree.watch callback")) {
            Await.match("plugin com.example.forgetful 1.0.0: " + callback + " did not return", LeakTest::log);
        }
        Files.delete(jar);
        Await.until("the lock is released", () -> !run("tree:locks").contains("forgotten"));
        assertThat(log())
                .contains("releasing the lock priv/lock/forgotten, because bundle com.example.forgetful has stopped");
        awaitReturnTo(before);
    }

    /** Uses a node of its own, because the whiteboard delays the release of other bundles. */
    @Test
    void updatesOfTheRestApiAndOfARestPluginLeaveNoClassLoader(@TempDir Path directory) throws Exception {
        var deploy = Files.createDirectories(directory.resolve("home/deploy"));
        TestPlugin.of("com.example.leaks", "1.0.0", LeakProbe.class).write(deploy.resolve("probe.jar"));
        var plugin = "com.example.rest";
        TestPlugin.of(plugin, "1.0.0", FaultyResource.class).write(deploy.resolve("rest.jar"));
        try (var server = LoneNode.start(directory, CONFIGURATION.replace("135.1", "135.2"), "--rest", "127.0.0.1:0")) {
            Await.until("the API listens", () -> server.shell("rest:port").exitCode() == 0);
            var password = Files.writeString(directory.resolve("password"), PASSWORD + "\n")
                    .toFile();
            server.program().run(password, "shell", "--home", server.home().toString(), "-c", "pveum:passwd root@pam");
            callPlugin(server);
            for (int i = 1; i <= 2; i++) {
                run(server, "leak:replace org.quorate.rest");
                callPlugin(server);
                run(server, "leak:track " + plugin);
                TestPlugin.of(plugin, "1.0." + i, FaultyResource.class).write(deploy.resolve("rest.jar"));
                Await.match(plugin + "[^\\n]*1.0." + i + "[^\\n]*active", () -> run(server, "plugin:list"));
                callPlugin(server);
            }
            Await.match("^\\{}", () -> run(server, "leak:measure"));
        }
    }

    private static void callPlugin(LoneNode server) throws Exception {
        var authority = run(server, "tree:cat pve-root-ca.pem");
        Await.match("known", () -> {
            try (var api = new ApiClient(
                    "127.0.0.1:" + server.shell("rest:port").output().strip(), authority)) {
                api.login("root@pam", PASSWORD);
                return api.call("GET", "cluster/faulty/record", "").body();
            } catch (AssertionError e) {
                return e.toString(); // the login fails while the server restarts
            }
        });
    }

    @Test
    @Tag("soak")
    void aHundredUpdatesOfEachBundleLeaveNoClassLoaderThreadOrHeap() throws Exception {
        for (var bundle : swappable()) {
            var update = "leak:replace " + bundle + "; ";
            var before = measure();
            run(update + COMMANDS); // loads what the first update needs
            before = awaitReturnTo(before);
            for (int batch = 0; batch < 10; batch++) {
                run(update.repeat(10)); // A command has a time limit.
            }
            run(COMMANDS);
            var after = awaitReturnTo(before);
            System.out.printf(
                    "%s: threads %d -> %d, heap %d -> %d KiB%n",
                    bundle, before.threads.size(), after.threads.size(), before.heapBytes >> 10, after.heapBytes >> 10);
            long limit = before.heapBytes + HEAP_TOLERANCE_BYTES;
            // Pending timeouts and the JDK's weak caches are released after a delay.
            Await.until("the heap is below " + limit + " bytes after " + bundle, () -> measure().heapBytes < limit);
        }
    }

    private static List<String> swappable() throws Exception {
        var selected = System.getProperty("leak.bundles");
        if (selected != null) {
            return List.of(selected.split(",", -1));
        }
        var bundles = new ArrayList<>(List.of(run("leak:providers").strip().split(" ", -1)));
        bundles.removeAll(NOT_SWAPPABLE);
        assertThat(bundles).contains("org.quorate.clusterfs.sqlite", "org.quorate.transport.knet", "org.quorate.ha");
        return bundles;
    }

    private static Usage awaitReturnTo(Usage before) {
        var measured = new ArrayList<Usage>();
        Await.within(Duration.ofSeconds(45), "the old revisions are gone", () -> {
            var now = measure();
            measured.add(now);
            var extra = new ArrayList<>(now.threads);
            before.threads.forEach(extra::remove);
            if (!now.oldLoaders.equals("{}") || !extra.isEmpty()) {
                throw new IllegalStateException("class loaders " + now.oldLoaders + ", additional threads " + extra);
            }
            return true;
        });
        return measured.getLast();
    }

    private static Usage measure() throws Exception {
        var lines = run("leak:measure").lines().toList();
        var threads = new ArrayList<>(lines.subList(2, lines.size()).stream()
                .filter(POOLED.asMatchPredicate().negate())
                .map(name -> name.replaceAll("[0-9]+", "N"))
                .toList());
        ON_DEMAND.forEach(threads::remove);
        return new Usage(lines.getFirst(), threads, Long.parseLong(lines.get(1)));
    }

    private static String log() throws Exception {
        return Files.readString(node.home().resolve("log/quorate.log"));
    }

    private static String run(String script) throws Exception {
        return run(node, script);
    }

    private static String run(LoneNode on, String script) throws Exception {
        var result = on.shell(script);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
