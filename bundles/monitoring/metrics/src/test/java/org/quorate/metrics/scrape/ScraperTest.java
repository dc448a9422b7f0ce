package org.quorate.metrics.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSource;

class ScraperTest {
    private static final PluginOrigin BUILT_IN = new PluginOrigin("org.quorate.test", "1", true);
    private static final PluginOrigin PLUGIN = new PluginOrigin("com.example.test", "1", false);
    private static final String PLUGIN_DOWN = "quorate_metric_source_up{bundle=\"com.example.test\"} 0.0";

    private Scraper scraper = new Scraper(Duration.ofMinutes(1));

    @AfterEach
    void clearFaults() {
        PluginFaults.clear(PLUGIN.name());
    }

    private String scrape() throws Exception {
        return new String(scraper.scrape(), StandardCharsets.UTF_8);
    }

    private static String fault() {
        return PluginFaults.last(PLUGIN.name()).orElseThrow().description();
    }

    @Test
    void writesEachTypeAndEscapesLabelValues() throws Exception {
        var histogram = DurationHistogram.withBounds(0.5, 1);
        Stream.of(500, 750, 2000).map(Duration::ofMillis).forEach(histogram::record);
        MetricSource source = sink -> {
            sink.gauge("acme_build_info", "Build.", 1, "name", "a\"b\\c\nä");
            sink.counter("acme_jobs_total", "Jobs.", 3);
            sink.histogram("acme_job_seconds", "Durations.", histogram);
        };
        scraper.add(source, PLUGIN);

        assertThat(scrape().lines())
                .contains(
                        "acme_build_info{name=\"a\\\"b\\\\c\\nä\"} 1.0",
                        "# TYPE acme_jobs_total counter",
                        "acme_jobs_total 3.0",
                        "acme_job_seconds_bucket{le=\"0.5\"} 1",
                        "acme_job_seconds_bucket{le=\"1.0\"} 2",
                        "acme_job_seconds_bucket{le=\"+Inf\"} 3",
                        "acme_job_seconds_sum 3.25");
        scraper.remove(source);
        assertThat(scrape()).doesNotContain("acme_").contains("jvm_memory_used_bytes");
    }

    @SuppressWarnings("NullAway") // a plugin can pass null
    static Stream<Arguments> faults() {
        return Stream.of(
                fault("StackOverflowError", _ -> {
                    throw new StackOverflowError();
                }),
                fault("NullPointerException", sink -> sink.gauge(null, "Help.", 1)),
                fault("label value", sink -> sink.gauge("acme_a", "Help.", 1, "a", null)),
                fault("a name must match", sink -> sink.gauge("acme a", "Help.", 1)),
                fault("prefix is reserved", sink -> sink.gauge("quorate_quorum_quorate", "Help.", 1)),
                fault("suffix is reserved", sink -> sink.gauge("acme_job_seconds_count", "Help.", 1)),
                fault("must end in _total", sink -> sink.counter("acme_jobs", "Help.", 1)),
                fault("0 or more", sink -> sink.counter("acme_jobs_total", "Help.", Double.NaN)),
                fault("pairs", sink -> sink.gauge("acme_a", "Help.", 1, "odd")),
                fault("reported twice", sink -> sink.gauge("acme_first", "Help.", 2)),
                fault("already a gauge", sink -> sink.counter("acme_first_total", "Help.", 2)),
                fault("already has the labels", sink -> sink.gauge("acme_first", "Help.", 2, "a", "b")),
                fault("another source also reports", sink -> sink.gauge("shared", "Help.", 2)),
                fault(
                        "at most 10000 series",
                        sink -> IntStream.range(0, SeriesBuffer.MAX_SERIES)
                                .forEach(i -> sink.gauge("acme_many", "Help.", 1, "i", "" + i))));
    }

    private static Arguments fault(String message, MetricSource source) {
        return Arguments.of(message, source);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void aFaultyPluginLosesAllItsSeriesAndNoOthers(String message, MetricSource faulty) throws Exception {
        scraper.add(
                sink -> {
                    sink.gauge("acme_first", "Help.", 1);
                    faulty.collect(sink);
                },
                PLUGIN);
        scraper.add(sink -> sink.gauge("shared", "Help.", 7), BUILT_IN);

        assertThat(scrape()).contains("\nshared 7.0\n", PLUGIN_DOWN).doesNotContain("acme_");
        assertThat(fault()).contains(message);
    }

    @Test
    void aBlockedPluginIsNotCalledAgainUntilItReturns() throws Exception {
        scraper = new Scraper(Duration.ofMillis(100));
        var entered = new Semaphore(0);
        var release = new Semaphore(0);
        var calls = new AtomicInteger();
        scraper.add(
                sink -> {
                    int call = calls.incrementAndGet();
                    entered.release();
                    if (call == 1) {
                        release.acquireUninterruptibly();
                    }
                    sink.flag("acme_late", "Help.", call == 1);
                },
                PLUGIN);
        try {
            assertThat(scrape()).contains(PLUGIN_DOWN);
            assertThat(fault()).contains("did not return within 100 ms");
            entered.acquire();
            assertThat(scrape()).contains(PLUGIN_DOWN);
            assertThat(calls).hasValue(1);
        } finally {
            release.release();
        }
        var text = scrape();
        for (int i = 0; i < 10_000 && text.contains(PLUGIN_DOWN); i++) {
            text = scrape();
        }
        assertThat(text).contains("acme_late 0.0");
    }
}
