package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * A light load on node 1 of each cluster. The clusters take turns write by write, evenly spaced.
 *
 * @param count the number of writes per cluster
 * @param perSecond the rate per cluster
 */
record PacedWrites(int count, int perSecond) {
    /** One timed change below a mount point. The serial number starts at 0. */
    interface Write {
        void to(Path mount, int serial) throws IOException;
    }

    /** Returns the latencies of each cluster in milliseconds. The clusters must have mounts. */
    Map<Series, List<Double>> run(BenchClusters clusters, Write write) throws StartException, InterruptedException {
        Map<Series, Path> mounts = new EnumMap<>(Series.class);
        clusters.each(cluster -> mounts.put(cluster.series(), cluster.mount(1).orElseThrow()));
        Map<Series, List<Double>> millis = new EnumMap<>(Series.class);
        Duration turn = Duration.ofSeconds(1).dividedBy((long) perSecond * mounts.size());
        for (int round = 0; round < count; round++) {
            int serial = round;
            clusters.each(cluster -> {
                Path mount = Objects.requireNonNull(mounts.get(cluster.series()));
                long beganNanos = System.nanoTime();
                try {
                    write.to(mount, serial);
                } catch (IOException e) {
                    throw StartException.environment(mount + ": " + IoErrors.describe(e));
                }
                long nanos = System.nanoTime() - beganNanos;
                millis.computeIfAbsent(cluster.series(), _ -> new ArrayList<>()).add(nanos / 1e6);
                Thread.sleep(turn.minusNanos(nanos));
            });
        }
        return millis;
    }
}
