package org.quorate.metrics.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.containment.PluginOrigin;
import org.quorate.events.Event;
import org.quorate.events.EventLog;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.fence.FencePath;
import org.quorate.fence.Fencing;
import org.quorate.metrics.scrape.Scraper;
import org.quorate.ring.LinkMatrix;
import org.quorate.spi.metrics.MetricSource;

class SourcesTest {
    private static String scrape(MetricSource source) throws Exception {
        var scraper = new Scraper(Duration.ofMinutes(1));
        scraper.add(source, new PluginOrigin("org.quorate.metrics", "1", true));
        return new String(scraper.scrape(), StandardCharsets.UTF_8);
    }

    private static <T> T returning(Class<T> service, Object result) {
        return service.cast(
                Proxy.newProxyInstance(service.getClassLoader(), new Class<?>[] {service}, (_, _, _) -> result));
    }

    @Test
    void eventsAreCountedOnlyWithAnEventLogAndUnknownDurationsAreLeftOut() throws Exception {
        var metrics = new EventMetrics();
        assertThat(scrape(metrics)).doesNotContain("quorate_fence");

        metrics.log = returning(EventLog.class, "unused");
        for (var what : List.of(
                Occurrence.of(EventTypes.FENCE_FAILED, Severity.ERROR, "failed").with(EventTypes.DURATION, 1500),
                Occurrence.of(EventTypes.HA_RECOVERED, Severity.INFO, "recovered"))) {
            metrics.recorded(new Event("id", Instant.EPOCH, 0, 0, "n1", what));
        }
        assertThat(scrape(metrics).lines())
                .contains(
                        "quorate_fence_requests_total{result=\"confirmed\"} 0.0",
                        "quorate_fence_requests_total{result=\"failed\"} 1.0",
                        "quorate_fence_seconds_sum 1.5",
                        "quorate_ha_recovery_seconds_count 0");
    }

    @Test
    void aDeviceInTwoLevelsIsReportedOnceAndAnUnprobedOneNotAtAll() throws Exception {
        var failed = Optional.of(new FencePath.Look(Instant.now(), FencePath.Power.UNKNOWN, "timeout"));
        var paths = List.of(
                new FencePath("n2", 1, "bmc", "ipmi", failed),
                new FencePath("n2", 2, "bmc", "ipmi", failed),
                new FencePath("n2", 2, "pdu", "apc", Optional.empty()));

        assertThat(scrape(new FenceMetrics(() -> Optional.of(returning(Fencing.class, paths)))))
                .containsOnlyOnce("quorate_fence_test_success{agent=\"ipmi\",device=\"bmc\",node=\"n2\"} 0.0")
                .doesNotContain("pdu");
    }

    @Test
    void aLinkIsAsymmetricIfItsEndsDisagree() throws Exception {
        assertThat(scrape(links(true, false))).contains("\nquorate_connectivity_asymmetric 1.0");
        assertThat(scrape(links(false, false))).contains("\nquorate_connectivity_asymmetric 0.0");
        assertThat(scrape(links(true, true))).contains("\nquorate_connectivity_asymmetric 0.0");
    }

    private static ConnectivityMetrics links(boolean there, boolean back) {
        return new ConnectivityMetrics(() -> new LinkMatrix(List.of(row(1, 2, there), row(2, 1, back)), List.of()));
    }

    private static LinkMatrix.Row row(int node, int peer, boolean up) {
        var cell = new LinkMatrix.Cell(peer, 0, up, true, up, up, 1500, 1, 1, 0);
        return new LinkMatrix.Row(node, "n" + node, LinkMatrix.Telling.TELLS, List.of(cell));
    }
}
