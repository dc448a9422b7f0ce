package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.rollout.ExampleAgent;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.Plugins;

/** The {@code plugin} commands on real nodes. */
@Tag("system")
class RolloutTest {
    private static final String AGENT = "com.example.agent";
    private static final String KNET = "org.quorate.transport.knet";

    @TempDir
    Path directory;

    @Test
    void pluginsRollOutUnderLoadRollBackOnFailureAndReachAStoppedNode() throws Exception {
        var first = agent("1.0.0", "none");
        var broken = agent("2.0.0", "n1");
        var third = agent("3.0.0", "none");
        var knet = NewerBundle.of(KNET, directory.resolve("knet.jar"));
        try (var cluster = startWithKnet()) {
            var ring = cluster.status(1, "Ring ID");
            try (var load = new WriteLoad(cluster)) {
                assertThat(succeed(cluster, "plugin:install " + first))
                        .containsSubsequence("n2: healthy", "n3: healthy", "n1: healthy", "is active on 3 nodes");
                succeed(cluster, "plugin:install " + knet);
                var failed = cluster.shell(1, "plugin:install " + broken);
                assertThat(failed.exitCode()).as(failed.toString()).isEqualTo(1);
                assertThat(failed.output())
                        .containsSubsequence(
                                "n3: healthy", "n3: rolled back", "n2: rolled back", "all nodes were rolled back");
                assertThat(load.writes).hasPositiveValue();
            }
            assertThat(cluster.status(1, "Ring ID")).isNotEmpty().isEqualTo(ring);
            assertThat(succeed(cluster, "ring:status")).contains("knet");
            awaitActive(cluster, AGENT, "1.0.0");
            awaitActive(cluster, KNET, NewerBundle.VERSION);
            assertThat(succeed(cluster, "status:log -n 200"))
                    .contains("install " + AGENT + ": n2: healthy", "n2: rolled back");

            cluster.end(3);
            cluster.awaitMembers(1, 2);
            assertThat(succeed(cluster, "plugin:install " + third)).contains("n3 is offline");
            succeed(cluster, "plugin:remove " + KNET);
            assertThat(succeed(cluster, "plugin:list")).containsPattern(AGENT + " +n3 +1.0.0 +offline");
            cluster.restart(3);
            awaitActive(cluster, AGENT, "3.0.0");
            Await.until(
                    "n3 has removed knet",
                    () -> !succeed(cluster, "plugin:list").contains(KNET));
        }
    }

    @Test
    void aStandaloneNodeInstallsRollsBackAndRefuses() throws Exception {
        try (var node = LocalNode.start(directory, "alone")) {
            Await.until("the service runs", () -> !node.shell("plugin:list").contains("not running"));
            assertThat(node.shell("plugin:install " + agent("1.0.0", "none"))).contains("is active on 1 node");
            var second = agent("2.0.0", "none");
            assertThat(node.shell("plugin:install " + second + " --sha256 " + "0".repeat(64)))
                    .contains("obtain the file again");
            assertThat(node.shell("plugin:install " + second)).contains("2.0.0 is active");
            assertThat(node.shell("plugin:rollback " + AGENT)).contains("1.0.0 is active");
            assertThat(node.shell("plugin:rollback " + AGENT)).contains("already rolled back");
            assertThat(node.shell("json (plugin:list)")).containsPattern("\"version\": *\"1.0.0\"");
            var store = NewerBundle.of("org.quorate.clusterfs.sqlite", directory.resolve("store.jar"));
            assertThat(node.shell("plugin:install " + store)).contains("cannot be rolled out");
            assertThat(node.shell("plugin:remove " + AGENT)).contains("was removed from 1 node");
            assertThat(node.shell("plugin:remove " + AGENT)).contains("was not installed");
        }
    }

    @Test
    void theLargestJarIsTransferredUnderLoadAndALostCoordinatorIsUndone() throws Exception {
        var large = agent("1.0.0", "none");
        var padding = new byte[(int) Plugins.MAX_JAR_BYTES - 64 * 1024];
        new Random(1).nextBytes(padding);
        try (var jar = FileSystems.newFileSystem(large)) {
            Files.write(jar.getPath("padding"), padding);
        }
        var second = agent("2.0.0", "none");
        try (var cluster = startWithKnet()) {
            var ring = cluster.status(1, "Ring ID");
            try (var load = new WriteLoad(cluster)) {
                long start = System.nanoTime();
                var printed = directory.resolve("install.log");
                var command = Program.ofDistribution()
                        .start(printed, "shell", "--home", cluster.home(1).toString(), "-c", "plugin:install " + large);
                try {
                    Await.within(Duration.ofMinutes(10), "the rollout has ended", () -> !command.isAlive());
                } finally {
                    command.destroyForcibly();
                }
                assertThat(command.waitFor()).as(Files.readString(printed)).isZero();
                var output = cluster.log(1)
                        .lines()
                        .filter(line -> line.contains("plugin rollout"))
                        .collect(Collectors.joining("\n", "", "\n"));
                System.out.printf(
                        "%s64 MiB in %d ms; %d writes, the slowest in %d ms%n",
                        output, (System.nanoTime() - start) / 1_000_000, load.writes.get(), load.slowestMillis.get());
            }
            assertThat(cluster.status(1, "Ring ID")).isEqualTo(ring);
            awaitActive(cluster, AGENT, "1.0.0");

            var install = new FutureTask<>(() -> cluster.shell(3, "plugin:install " + second));
            Thread.ofVirtual().start(install);
            Await.match("activate " + AGENT + " 2.0.0 .*: done", () -> cluster.log(1));
            cluster.kill(3);
            assertThat(install.get().exitCode()).isNotZero();
            cluster.awaitMembers(1, 2);
            cluster.restart(3);
            awaitActive(cluster, AGENT, "1.0.0");
        }
    }

    private TestCluster startWithKnet() throws IOException, InterruptedException {
        var network = "127.126." + ProcessHandle.current().pid() % 200;
        var nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(node ->
                        "node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: %2$s.%1$d\n}\n".formatted(node, network))
                .collect(Collectors.joining());
        return TestCluster.start(directory.resolve("cluster"), """
                totem {
                  version: 2
                  cluster_name: rollout
                  transport: knet
                }
                nodelist {
                %s}
                quorum {
                  provider: corosync_votequorum
                }
                """.formatted(nodes), new byte[0]);
    }

    private Path agent(String version, String brokenOn) throws Exception {
        return TestPlugin.of(AGENT, version, ExampleAgent.class)
                .header("Broken-On", brokenOn)
                .write(directory.resolve("agent-" + version + ".jar"));
    }

    private static String succeed(TestCluster cluster, String command) throws IOException, InterruptedException {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
        return result.output();
    }

    private static void awaitActive(TestCluster cluster, String name, String version) {
        Await.match(
                "(?s)(" + name + " +n[123] +" + version + " +active +cluster.*){3}",
                () -> succeed(cluster, "plugin:list"));
    }

    /** Writes through the mounts of all nodes in turn. Closing it throws the failure of a write. */
    private static final class WriteLoad implements AutoCloseable {
        final AtomicInteger writes = new AtomicInteger();
        final AtomicInteger slowestMillis = new AtomicInteger();
        private final FutureTask<Void> writer;
        private volatile boolean stopped;

        WriteLoad(TestCluster cluster) {
            writer = new FutureTask<>(() -> {
                while (!stopped) {
                    long start = System.nanoTime();
                    Files.writeString(cluster.file(1 + writes.get() % 3, "load"), "write " + writes.incrementAndGet());
                    slowestMillis.accumulateAndGet((int) ((System.nanoTime() - start) / 1_000_000), Math::max);
                }
                return null;
            });
            Thread.ofPlatform().daemon().start(writer);
        }

        @Override
        public void close() throws ExecutionException {
            stopped = true;
            try {
                writer.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ExecutionException(e);
            }
        }
    }
}
