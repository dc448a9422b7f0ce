package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Uses a transport that was built from the SDK's template in a cluster of three nodes. */
public final class TemplateTransport {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private TemplateTransport() {}

    /** Rolls the plugin out, swaps to it and back while a client writes, and checks that the ring and all writes survive. */
    public static void carriesARing(Path directory, String name, Path jar) throws Exception {
        var over = new AtomicBoolean();
        var written = new AtomicInteger();
        try (var cluster = TestCluster.start(directory);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var ring = cluster.status(1, "Ring ID");
            quorate(cluster, "plugin", "install", jar.toString());
            var load = threads.submit(() -> {
                while (!over.get()) {
                    Files.writeString(cluster.file(2, "load"), "load " + (written.get() + 1));
                    written.incrementAndGet();
                }
                return true;
            });
            try {
                for (var step : List.of(List.of("udpu", name), List.of(name, "udpu"))) {
                    cluster.skipLogs();
                    assertThat(quorate(cluster, "transport", "swap", step.getLast()))
                            .contains(step.getLast() + " is in use");
                    for (int node : NODES) {
                        Await.match("transport " + step.getFirst() + ": closed", () -> cluster.log(node));
                    }
                    int before = written.get();
                    Await.until("writes continue", () -> load.isDone() || written.get() > before + 50);
                }
            } finally {
                over.set(true);
            }
            load.get();
            for (int node : NODES) {
                cluster.awaitContent(node, "load", "load " + written.get());
                assertThat(cluster.status(node, "Ring ID")).isEqualTo(ring);
            }
        }
    }

    private static String quorate(TestCluster cluster, String noun, String verb, String argument) throws Exception {
        var result = Program.ofDistribution()
                .run(noun, verb, argument, "--home", cluster.home(1).toString());
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
