package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/** Prints the figures for a sick node; see {@code docs/benchmark.md}. It asserts no times. */
@Tag("system")
class SickNodeBenchmarkTest {
    private static final long WARM_UP_MILLIS = 20_000;
    private static final long BASELINE_MILLIS = 5_000;
    private static final long FAULT_MILLIS = 15_000;

    /** The rate is measured after the stall that the target allows. */
    private static final long ALLOWED_STALL_MILLIS = 5_000;

    @Test
    void noServiceOfAHealthyNodeStops(@TempDir Path directory) throws IOException {
        try (var site = Site.start(directory);
                var workload = new Workload(site)) {
            waitUntil(System.currentTimeMillis() + WARM_UP_MILLIS);
            measure(site, workload, "packets above 300 bytes, link 0", faults -> faults.dropAbove(300, LINK0));
            measure(
                    site,
                    workload,
                    "packets above 300 bytes, both links",
                    faults -> faults.dropAbove(300, LINK0, LINK1));
            measure(site, workload, "0.8 Mbit/s, link 0", faults -> faults.limitBandwidth(800, LINK0));
            measure(site, workload, "0.8 Mbit/s, both links", faults -> faults.limitBandwidth(800, LINK0, LINK1));
            measure(site, workload, "fsync of 5 s, pause of 2 s", faults -> {
                faults.slowFsync(Duration.ofSeconds(5));
                faults.limitCpu(0);
                waitUntil(System.currentTimeMillis() + 2000);
                faults.removeCpuLimit();
            });
            measure(site, workload, "10% of the processor time", faults -> faults.limitCpu(10));
            assertThat(workload.stoppedServices()).isEmpty();
        }
    }

    private static void measure(Site site, Workload workload, String name, Consumer<Faults> fault) throws IOException {
        long start = System.currentTimeMillis() + BASELINE_MILLIS;
        waitUntil(start);
        fault.accept(site.node(3).faults());
        long end = start + FAULT_MILLIS;
        waitUntil(end);
        long[] writes = workload.writes();
        System.out.printf(
                "sick node: %s: longest stall %d ms; %d writes/s before, %d after; stopped services %s%n",
                name,
                longestGap(writes, start, end),
                rate(writes, start - BASELINE_MILLIS, start),
                rate(writes, start + ALLOWED_STALL_MILLIS, end),
                workload.stoppedServices());
        site.recover();
    }

    private static long longestGap(long[] writes, long start, long end) {
        long longest = 0;
        long previous = start;
        for (long time : between(writes, start, end)) {
            longest = Math.max(longest, time - previous);
            previous = time;
        }
        return Math.max(longest, end - previous);
    }

    private static long rate(long[] writes, long start, long end) {
        return 1000L * between(writes, start, end).length / (end - start);
    }

    private static long[] between(long[] writes, long start, long end) {
        return Arrays.stream(writes).filter(time -> time >= start && time < end).toArray();
    }

    private static void waitUntil(long millis) {
        Await.until("the end of a measuring period", () -> System.currentTimeMillis() >= millis);
    }
}
