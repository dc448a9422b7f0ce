package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures write latency under a light load. The clusters take turns write by write, evenly spaced. */
record LatencyPart(Measurements measurements, PrintStream progress) {
    static final int WRITES_PER_SECOND = 5;

    /** The smallest count for which p99 is not the maximum. */
    private static final int WRITES = 101;

    private record Writer(Path file, List<Double> millis) {
        void write() throws StartException {
            byte[] content = new byte[Operation.SMALL_BYTES];
            content[0] = (byte) millis.size();
            try {
                long beganNanos = System.nanoTime();
                Files.write(file, content);
                millis.add((System.nanoTime() - beganNanos) / 1e6);
            } catch (IOException e) {
                throw StartException.environment(file + ": " + IoErrors.describe(e));
            }
        }
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        if (!clusters.quorate().hasMounts()) {
            measurements.note(MetricIds.WRITE_LATENCY, FilesPart.NOT_MOUNTED);
            return;
        }
        Map<Series, Writer> writers = new EnumMap<>(Series.class);
        clusters.each(cluster -> writers.put(
                cluster.series(),
                new Writer(
                        cluster.mount(1).orElseThrow().resolve(FilesPart.DIRECTORY + "latency"), new ArrayList<>())));
        Duration turn = Duration.ofSeconds(1).dividedBy((long) WRITES_PER_SECOND * writers.size());
        for (int write = 0; write < WRITES; write++) {
            clusters.each(cluster -> {
                long beganNanos = System.nanoTime();
                Objects.requireNonNull(writers.get(cluster.series())).write();
                Thread.sleep(turn.minusNanos(System.nanoTime() - beganNanos));
            });
        }
        clusters.each(cluster -> {
            List<Double> millis =
                    Objects.requireNonNull(writers.get(cluster.series())).millis();
            double p50 = Statistics.quantile(millis, 0.5).orElseThrow();
            double p99 = Statistics.quantile(millis, 0.99).orElseThrow();
            measurements.add(cluster.series(), MetricIds.WRITE_P50, p50);
            measurements.add(cluster.series(), MetricIds.WRITE_P99, p99);
            progress.printf("latency: %s: p50 %.2f ms, p99 %.2f ms%n", cluster.name(), p50, p99);
        });
    }
}
