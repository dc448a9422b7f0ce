package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.matrix.Extensions;
import com.example.ring.SharedPortTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Timeout;

/** Two nodes whose configuration uses a plugin for each extension point, and the checks for the rollout of one {@link BundleFault}. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
abstract class FaultMatrix {
    private static final String SETTINGS = """
            {"org.quorate.plugins.local": {"start.timeout.seconds": 10}, "org.quorate.ha": {"watchdog": "acme:address"}}
            """;

    private static final Map<String, String> FILES = Map.of(
            "ha/fence.cfg", "device pdu fence_acme address=pdu1\nconnect pdu node=n1\nconnect pdu node=n2\n",
            "ha/resources.cfg", "acme: web\n\taddress web1\n",
            "storage.cfg", "acme: san\n\taddress san1\n",
            "domains.cfg", "acme: corp\n\taddress dc1\n",
            "nodes/n2/lxc/100.conf", "memory: 16\n");

    /** What an operator would try afterwards, with the expected output. It does not use the gate's tests. */
    private static final Map<String, String> FUNCTIONS = Map.of(
            "fence:check", "(?s)(pdu +fence_acme .* on\\b.*){2}",
            "ha:status", "acme:web.*started",
            "storage:status", "san .*active",
            "acme:show", "working",
            "gogoacme:greet", "hello",
            "quorum:status", "(?i)quorate",
            "tree:history -n 1; inventory:list; task:list; user:list; plugin:list; ring:links; events:timeline", "");

    @SuppressWarnings("NullAway.Init")
    static TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    private static int cases;
    private static boolean damaged;

    /** Returns the fixtures by the symbolic name of their bundle. */
    static Map<String, Class<?>> extensions() {
        var extensions = new TreeMap<String, Class<?>>();
        for (var type : Extensions.class.getDeclaredClasses()) {
            extensions.put("com.example." + type.getSimpleName().toLowerCase(Locale.ROOT), type);
        }
        extensions.put("com.example.transport", SharedPortTransport.class);
        return extensions;
    }

    static Path build(String name, Class<?> component) throws Exception {
        return TestPlugin.of(name, "1", component)
                .header("-dsannotations", component.getName().replace("$", "?"))
                .write(built(name));
    }

    static Path built(String name) {
        return directory.resolve(name + ".jar");
    }

    /** @param transport the name for {@code corosync.conf} */
    static void startCluster(Path temporary, String transport, Map<String, Class<?>> plugins) throws Exception {
        directory = temporary;
        var homes = temporary.resolve("cluster");
        for (var plugin : plugins.entrySet()) {
            var jar = build(plugin.getKey(), plugin.getValue());
            for (var node : List.of("n1", "n2")) {
                Files.copy(
                        jar,
                        Files.createDirectories(homes.resolve(node + "/deploy")).resolve(jar.getFileName()));
                Files.writeString(
                        Files.createDirectories(homes.resolve(node + "/etc")).resolve("quorate.json"), SETTINGS);
            }
        }
        cluster = TestCluster.startTwoWithRest(homes, transport);
        for (var file : FILES.entrySet()) {
            Files.createDirectories(cluster.file(1, file.getKey()).getParent());
            Files.writeString(cluster.file(1, file.getKey()), file.getValue());
        }
        awaitFunctions();
    }

    @AfterAll
    static void stopCluster() throws IOException {
        cluster.close();
    }

    private static void awaitFunctions() {
        for (int node : List.of(1, 2)) {
            var text = "case " + cases + " on n" + node;
            Await.within(Duration.ofSeconds(90), "the mount of n" + node + " accepts a write", () -> {
                Files.writeString(cluster.file(node, "matrix"), text);
                return true;
            });
            cluster.awaitContent(3 - node, "matrix", text);
            FUNCTIONS.forEach((command, expected) -> Await.match("(?s)\\A0 .*" + expected, () -> {
                var result = cluster.shell(node, command);
                return result.exitCode() + " " + result.output();
            }));
        }
    }

    /**
     * Rolls a faulty version out from n1, so that n2 is the first node. A bundle that a rollout refuses to replace is updated on n2 alone.
     * Verifies that n1 was not affected if the gate refused it, and that both nodes work afterwards.
     *
     * @return whether the gate refused it
     */
    static boolean isRefused(String name, Path original, BundleFault fault) throws Exception {
        if (damaged) { // by a case that has failed, which must not fail the following ones
            for (int node : List.of(1, 2)) {
                if (cluster.isRunning(node)) {
                    cluster.kill(node);
                }
                cluster.restartWithRest(node);
            }
            awaitFunctions();
        }
        damaged = true;
        var version = "9." + ++cases + ".0";
        var jar = fault.write(original, version, directory.resolve(version + ".jar"));
        long began = System.nanoTime();
        Program.Result result;
        boolean rollout;
        try {
            result = cluster.shell(1, "plugin:install " + jar);
            rollout = !result.output().contains("cannot be rolled out");
            if (!rollout) {
                result = cluster.shell(2, "bundle:update " + name + " " + jar);
            }
            if (result.exitCode() != 0) {
                awaitRecovery(name, version); // while the calls still hang
            }
        } finally {
            Files.createFile(BundleFault.release(jar));
        }
        System.out.println(
                "CASE " + name + " " + fault + " " + result.exitCode() + " " + (System.nanoTime() - began) / 1000000000
                        + "s: " + result.output().strip().lines().toList().getLast());
        boolean refused = result.exitCode() != 0;
        if (!refused) {
            var undone =
                    rollout ? cluster.shell(1, "plugin:remove " + name) : cluster.shell(2, "bundle:update " + name);
            assertThat(undone.exitCode()).as(undone.toString()).isZero();
            awaitRecovery(name, version);
        }
        assertThat(cluster.isRunning(1)).isTrue();
        if (refused && !name.equals("com.example.singleton")) { // only the leader can test a singleton
            assertThat(cluster.log(1)).doesNotContain("activate " + name + " " + version);
        }
        if (fault == BundleFault.UNLOADABLE_CLASS) {
            assertThat(result.output()).contains("missing/Base");
        }
        damaged = false;
        return refused;
    }

    /** Starts n2 again if it has exited, as systemd does. */
    private static void awaitRecovery(String name, String version) {
        Await.within(Duration.ofSeconds(90), "n2 runs the previous version", () -> {
            if (cluster.hasExitedUnexpectedly(2)) {
                System.out.println("CASE " + name + " stopped n2");
                cluster.restartWithRest(2);
            }
            var bundles = cluster.shell(2, "bundle:list").output();
            return bundles.contains(name) && !bundles.contains(version);
        });
        awaitFunctions();
    }
}
