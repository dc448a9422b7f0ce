package org.quorate.timeseries.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.timeseries.TimeSeries.Consolidation.AVERAGE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.support.SteadyClock;
import org.quorate.timeseries.TimeSeries.Timeframe;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;

class ClusterMeterTest {
    private static final long SECOND = 1_000_000_000;

    private final ClusterMeter meter = new ClusterMeter();

    private void rotations(long count, long seconds) {
        meter.add(Map.of("token_rotations", count, "token_rotations_total_ns", seconds * SECOND), List.of(), 1);
    }

    private static LinkStatus link(int link, int node, boolean connected, long seconds) {
        var quality = new LinkQuality(true, true, 1500, 1400, seconds * SECOND, 0, 0, 1, 1, 0);
        return new LinkStatus(link, node, "", connected, Optional.of(quality));
    }

    private static Measurement node(String name, double load) {
        return new Measurement(Kind.NODE, name, Map.of("loadavg", load, "memused", 1.0, "memtotal", 4.0));
    }

    @Test
    void theRotationTimeIsTheMeanOfThePeriodAndSurvivesARestartOfTheEngine() {
        rotations(1000, 9000);
        rotations(1003, 9003);
        rotations(5, 5);
        rotations(6, 10);
        assertThat(meter.drain(List.of()).values()).isEqualTo(Map.of("rotation", 2.0));
        rotations(6, 10);
        assertThat(meter.drain(List.of()).values()).isEmpty();
    }

    @Test
    void theLatencyOfALinkIsThatOfItsSlowestConnectedPeer() {
        meter.add(
                Map.of(),
                List.of(link(0, 1, true, 9), link(0, 2, true, 1), link(0, 3, true, 2), link(1, 2, false, 9)),
                1);
        meter.add(Map.of(), List.of(link(0, 2, true, 4), new LinkStatus(2, 2, "", true)), 1);
        assertThat(meter.drain(List.of()).values()).isEqualTo(Map.of("link0", 3.0));
    }

    @Test
    void theNodesAreCombinedAndArchived(@TempDir Path directory) throws IOException {
        long time = 1_800_014_400;
        var archives = new Archives(directory, new SteadyClock());
        archives.write(meter.drain(List.of(node("n1", 1), node("n2", 3))), time);
        assertThat(archives.read(Kind.CLUSTER, ClusterMeter.NAME, Timeframe.HOUR, AVERAGE, time)
                        .getLast()
                        .values())
                .isEqualTo(Map.of("loadavg", 2.0, "loadmax", 3.0, "memused", 2.0, "memtotal", 8.0));
    }
}
