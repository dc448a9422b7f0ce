package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.leaks.LeakProbe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;

/** A node with a plugin that updates bundles and measures what remains. {@code -Dleak.bundles=A,B} selects the bundles. */
abstract class LeakChecks {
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
                ring0_addr: 127.91.135.%d
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    /** The session runs in the first, and the node's other services depend on the second. */
    private static final Set<String> NOT_SWAPPABLE = Set.of("org.quorate.shell", "org.quorate.node.runtime");

    /** Passes objects of the bundles through the shell, which might cache their classes. */
    static final String COMMANDS =
            "tree:status; tree:history -n 1; quorum:status; ring:status; fence:status; ha:status; inventory:list; task:list";

    /** Pools and pollers of the JDK and the framework, which are bounded and start on demand. */
    private static final Pattern POOLED =
            Pattern.compile("ForkJoinPool.*|FelixResolver.*|PromiseFactory.*|.*Poller|process reaper|job controller.*");

    /** Threads that start with their first task. A second thread of the same name counts as a leak. */
    private static final List<String> ON_DEMAND =
            List.of("quorate-clusterfs-checkpoint", "quorate-events-writer", "quorate-ring-id");

    @SuppressWarnings("NullAway.Init")
    static LoneNode node;

    record Usage(String oldLoaders, List<String> threads, long heapBytes) {}

    /** Classes run side by side, so each node needs another {@code host}, the last byte of its address. */
    static String configuration(int host) {
        return CONFIGURATION.formatted(host);
    }

    static void startNode(Path directory, int host) throws Exception {
        TestPlugin.of("com.example.leaks", "1.0.0", LeakProbe.class)
                .write(Files.createDirectories(directory.resolve("home/deploy")).resolve("probe.jar"));
        node = LoneNode.start(directory, configuration(host));
        Await.until(
                "the node accepts writes",
                () -> node.shell("leak:settle; " + COMMANDS).exitCode() == 0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    static List<String> swappable() throws Exception {
        var selected = System.getProperty("leak.bundles");
        if (selected != null) {
            return List.of(selected.split(",", -1));
        }
        var bundles = new ArrayList<>(List.of(run("leak:providers").strip().split(" ", -1)));
        bundles.removeAll(NOT_SWAPPABLE);
        assertThat(bundles).contains("org.quorate.clusterfs.sqlite", "org.quorate.transport.knet", "org.quorate.ha");
        return bundles;
    }

    static Usage awaitReturnTo(Usage before) {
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

    /** Waits for the watch of the deploy directory, which starts half a second after the node or an update of the plugin manager. */
    static Usage measure() {
        var measured = new ArrayList<Usage>();
        Await.until("the deploy directory is watched", () -> {
            measured.add(measureNow());
            return measured.getLast().threads().contains("quorate-deploy-watch");
        });
        return measured.getLast();
    }

    private static Usage measureNow() throws Exception {
        var lines = run("leak:measure").lines().toList();
        var threads = new ArrayList<>(lines.subList(2, lines.size()).stream()
                .filter(POOLED.asMatchPredicate().negate())
                .map(name -> name.replaceAll("[0-9]+", "N"))
                .toList());
        ON_DEMAND.forEach(threads::remove);
        return new Usage(lines.getFirst(), threads, Long.parseLong(lines.get(1)));
    }

    static String run(String script) throws Exception {
        return run(node, script);
    }

    static String run(LoneNode on, String script) throws Exception {
        var result = on.shell(script);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
