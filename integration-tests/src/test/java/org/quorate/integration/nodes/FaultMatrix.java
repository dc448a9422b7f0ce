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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Timeout;

/** Two nodes whose configuration uses a plugin for each extension point, and the checks for the rollout of one {@link BundleFault}. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
abstract class FaultMatrix {
    private static final String SETTINGS = """
            {"org.quorate.plugins.local": {"start.timeout.seconds": %d}, "org.quorate.ha": {"watchdog": "acme:address"}}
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
    private static boolean exited;

    /** Returns the fixtures by the symbolic name of their bundle. */
    static Map<String, Class<?>> extensions() {
        var extensions = new TreeMap<String, Class<?>>();
        for (var type : Extensions.class.getDeclaredClasses()) {
            extensions.put("com.example." + type.getSimpleName().toLowerCase(Locale.ROOT), type);
        }
        extensions.put("com.example.transport", SharedPortTransport.class);
        return extensions;
    }

    /** Returns the fixtures that the cluster's configuration and {@link #FUNCTIONS} need. */
    static Map<String, Class<?>> usedExtensions() {
        var plugins = extensions();
        plugins.keySet()
                .retainAll(Stream.of(
                                "agent", "resources", "storage", "passwords", "watchdogs", "operations", "shellcommand")
                        .map(name -> "com.example." + name)
                        .toList());
        return plugins;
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
        startCluster(temporary, transport, plugins, 10);
    }

    static void startCluster(Path temporary, String transport, Map<String, Class<?>> plugins, int timeoutSeconds)
            throws Exception {
        directory = temporary;
        var homes = temporary.resolve("cluster");
        for (var plugin : plugins.entrySet()) {
            var jar = build(plugin.getKey(), plugin.getValue());
            for (var node : List.of("n1", "n2")) {
                Files.copy(
                        jar,
                        Files.createDirectories(homes.resolve(node + "/deploy")).resolve(jar.getFileName()));
                Files.writeString(
                        Files.createDirectories(homes.resolve(node + "/etc")).resolve("quorate.json"),
                        SETTINGS.formatted(timeoutSeconds));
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
        awaitFunctions(_ -> true);
    }

    /** Waits until both nodes work, and the bundles of n2 are as expected. Starts n2 again if it exits, as systemd does. */
    private static void awaitFunctions(Predicate<String> bundles) {
        Await.within(Duration.ofSeconds(120), "both nodes work", () -> {
            if (cluster.hasExitedUnexpectedly(2)) {
                exited = true;
                cluster.restartWithRest(2);
            }
            var listed = cluster.shell(2, "bundle:list").output();
            if (!bundles.test(listed)) {
                throw new IllegalStateException("n2 has other bundles: " + listed);
            }
            checkFunctions(1);
            checkFunctions(2);
            return true;
        });
    }

    private static void checkFunctions(int node) throws Exception {
        var text = "case " + cases + " on n" + node;
        if (!Files.exists(cluster.file(node, ".version"))) {
            throw new IllegalStateException("n" + node + " has no mount");
        }
        Files.writeString(cluster.file(node, "matrix"), text);
        if (!Files.readString(cluster.file(3 - node, "matrix")).equals(text)) {
            throw new IllegalStateException("the write of n" + node + " has not arrived");
        }
        for (var function : FUNCTIONS.entrySet()) {
            var result = cluster.shell(node, function.getKey());
            if (result.exitCode() != 0
                    || !Pattern.compile(function.getValue())
                            .matcher(result.output())
                            .find()) {
                throw new IllegalStateException(function.getKey() + " on n" + node + ": " + result);
            }
        }
    }

    /**
     * Rolls a faulty version out from n1, so that n2 is the first node. A bundle that a rollout refuses to replace is updated on n2 alone.
     * Verifies that n1 was not affected if the gate refused it, and that both nodes work afterwards.
     *
     * @param checksAccepted whether all functions must also work while a version runs that the gate has accepted
     * @return whether the gate refused it
     */
    static boolean isRefused(String name, Path original, BundleFault fault, boolean checksAccepted) throws Exception {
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
        exited = false;
        var version = "9." + ++cases + ".0";
        var jar = fault.write(original, version, directory.resolve(version + ".jar"));
        Program.Result result;
        boolean rollout;
        try {
            result = cluster.shell(1, "plugin:install " + jar);
            rollout = !result.output().contains("cannot be rolled out");
            if (!rollout) {
                result = update(name, version, jar);
            }
            if (result.output().contains("the node exits")) {
                Await.until("n2 has exited", () -> !cluster.isRunning(2));
            }
            if (result.exitCode() != 0) {
                awaitRecovery(name, version); // while the calls still hang
            } else if (checksAccepted) {
                awaitFunctions();
            }
        } finally {
            Files.createFile(BundleFault.release(jar));
        }
        System.out.println("CASE " + name + " " + fault + (exited ? ", n2 exited: " : ": ")
                + result.output().strip().lines().toList().getLast());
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

    private static void awaitRecovery(String name, String version) {
        awaitFunctions(bundles -> bundles.contains(name) && !bundles.contains(version));
    }

    /** Returns whether n2 had to be started again in the last case. */
    static boolean hasExited() {
        return exited;
    }

    /** The shell restarts with some bundles, and the result is then only in the log. */
    private static Program.Result update(String name, String version, Path jar) throws Exception {
        var result = cluster.shell(2, "bundle:update " + name + " " + jar);
        if (result.output().contains("the node closed the session")) {
            var subject = Pattern.quote(name + " " + version);
            var outcome = Pattern.compile(
                    "(failed: |ERROR .*FatalTrials ).*" + subject + ".*|plugin " + subject + " (replaces).*");
            Await.until(
                    "n2 has decided",
                    () -> !cluster.isRunning(2)
                            || outcome.matcher(cluster.log(2)).find());
            var logged = outcome.matcher(cluster.log(2));
            return logged.find() ? new Program.Result(logged.group(2) == null ? 1 : 0, logged.group()) : result;
        }
        return result;
    }
}
