package org.quorate.integration.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.EngineCluster;
import org.quorate.integration.corosync.EngineCluster.Engine;
import org.quorate.integration.corosync.Peers;
import org.quorate.integration.corosync.QuorateNode;

/**
 * Clients on all nodes write, rename temporary files, read and lock while nodes are killed, paused, cut off and run out of disk space. The results must be
 * linearizable. Each fault occurs once, or for 30 minutes with {@code quorate.long}. {@code docs/design/consistency.md} has the
 * properties that change this.
 */
@Tag("system")
@Tag("safety")
class ConsistencyTest {
    private static final boolean LONG = Boolean.getBoolean("quorate.long");
    private static final long SECONDS =
            TimeUnit.MINUTES.toSeconds(Integer.getInteger("quorate.consistency.minutes", LONG ? 30 : 0));
    private static final int CLIENTS_A_NODE = 2;

    /** The shell of a node gives a change up after two. */
    private static final int PATIENCE_MINUTES = 3;

    private final long seed = Long.getLong("quorate.consistency.seed", Long.getLong("quorate.rotation", 1));
    private final History history = new History();
    private final AtomicBoolean over = new AtomicBoolean();

    @TempDir
    Path folder;

    @Test
    void resultsAreLinearizableUnderFaults() throws Exception {
        Peers.assume();
        try (var disk = SmallDisk.at(folder.resolve("n" + Faults.SMALL));
                var cluster = new EngineCluster(folder, Collections.nCopies(Faults.NODES, Engine.TOTEM))) {
            cluster.nodes().forEach(QuorateNode::enableMount);
            cluster.whole();
            assertThat(cluster.node(1)
                            .shell("tree:mkdir priv; tree:mkdir priv/lock")
                            .exitCode())
                    .isZero();
            long begin = System.nanoTime();
            var faults = new Faults(cluster, disk, new Random(seed), begin);
            work(cluster, faults, clients(cluster, faults, begin));
            var violations = history.violations(Map.of(Client.FILE, Client.ABSENT, Client.LOCK, Client.FREE));
            System.out.printf(
                    "consistency: seed %d, %d s, %d calls, %d faults, %d violations%n",
                    seed,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin),
                    history.size(),
                    faults.count(),
                    violations.size());
            if (!violations.isEmpty()) {
                keep(faults.log(), violations);
            }
            assertThat(violations).as("seed %d", seed).isEmpty();
            assertThat(history.acknowledgedChanges()).isPositive();
            assertThat(history.files().stream().flatMap(file -> history.of(file).stream()))
                    .as("acknowledged renames of temporary files")
                    .anyMatch(call -> call.contains(" renames ") && !call.contains("?"));
        }
    }

    private List<Client> clients(EngineCluster cluster, Faults faults, long begin) {
        var random = new Random(seed);
        var clients = new ArrayList<Client>();
        for (int node = 1; node <= Faults.NODES; node++) {
            int id = node;
            var shell = new NodeShell(cluster.node(node).folder().resolve("home"));
            for (int number = 1; number <= CLIENTS_A_NODE; number++) {
                clients.add(new Client(
                        "n" + node + "." + number,
                        shell,
                        cluster.node(id)::mount,
                        () -> "n" + id + "#" + faults.starts(id),
                        begin,
                        history,
                        new Random(random.nextLong()),
                        over::get));
            }
        }
        return clients;
    }

    /** At the end all are there, and each reads everything once more. */
    private void work(EngineCluster cluster, Faults faults, List<Client> clients) throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            var running = new ArrayList<Future<?>>();
            clients.forEach(client -> running.add(threads.submit(client)));
            try {
                faults.runFor(TimeUnit.SECONDS.toNanos(SECONDS));
            } finally {
                over.set(true);
            }
            for (var client : running) {
                client.get(PATIENCE_MINUTES, TimeUnit.MINUTES);
            }
        }
        cluster.whole();
        for (var client : clients) {
            for (var file : history.files()) {
                client.read(file, true);
            }
        }
    }

    /** All that is needed to find out why, as the homes of the nodes go with the test. */
    private void keep(List<String> faults, List<String> violations) throws IOException {
        var kept = Files.createDirectories(Path.of("target/consistency-" + seed));
        Files.write(kept.resolve("violations"), violations);
        Files.write(kept.resolve("faults"), faults);
        for (var violation : violations) {
            var object = violation.substring(0, violation.indexOf(':'));
            Files.write(kept.resolve(object.replace('/', '_')), history.of(object));
        }
        for (int node = 1; node <= Faults.NODES; node++) {
            Files.copy(folder.resolve("n" + node + "/home/log/quorate.log"), kept.resolve("n" + node + ".log"));
        }
    }
}
