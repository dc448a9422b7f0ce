package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ReportTest {
    private final Measurements measurements = new Measurements();
    private final RecordedResults recorded = RecordedResults.of(3, TransportSettings.DEFAULT);

    @Test
    void theMedianOfAnEvenNumberLiesBetween() {
        assertThat(Statistics.median(List.of())).isEmpty();
        assertThat(Statistics.median(List.of(3.0, 1.0, 2.0))).hasValue(2);
        assertThat(Statistics.median(List.of(4.0, 1.0, 2.0, 3.0))).hasValue(2.5);
        assertThat(Statistics.quantile(List.of(2.0, 1.0), 1)).hasValue(2);
        assertThat(Statistics.quantile(List.of(), 0.5)).isEmpty();
    }

    @Test
    void tableShowsBothResultsAndTheRatio() throws Exception {
        for (double value : new double[] {900, 1100, 1000}) {
            measurements.add(Series.QUORATE, MetricIds.messages(64, 1), value);
        }
        measurements.add(Series.PEER, MetricIds.messages(64, 1), 2000);
        measurements.add(Series.QUORATE, MetricIds.cpu(64, 1), 600.24);
        measurements.add(Series.PEER, MetricIds.cpu(64, 1), 300.12);
        measurements.add(Series.QUORATE, MetricIds.LATENCY_P50, 60.5);
        measurements.note("ring.latency.p99", "not measured");
        measurements.add(Series.QUORATE, MetricIds.MEMORY_PEAK, 180);
        assertThat(table("--only", "ring", "--sizes", "64")).isEqualTo("""
                machine: 2 cores

                                                                   Quorate   peer            ratio
                Ordered messages
                  64 B, 1 sender                    msg/s             1000   2000  live       0.50
                  64 B, 1 sender                    MB/s                 -
                  64 B, 1 sender                    CPU s/GB         600.2  300.1  live       2.00
                  64 B, 3 senders                   msg/s                -  55900  recorded
                  64 B, 3 senders                   MB/s                 -
                  64 B, 3 senders                   CPU s/GB             -
                Send to self-delivery, 64 B, one outstanding
                  p50                               us                  61    121  recorded   0.50
                  p99                               us        not measured    258  recorded
                Send to self-delivery on an idle ring, 20 ms pause
                  p50                               us                   -    486  recorded
                  p99                               us                   -
                Start
                  all 3 at once, until quorate      s                    -
                Node resources
                  resident memory when idle         MB                   -     19  recorded
                  peak resident memory              MB                 180    104  recorded   1.73
                  GC pauses during the measurement                       -
                  GC pause p99                      ms                   -
                  GC pause max                      ms                   -
                """);
    }

    @Test
    void programsGetTheSamplesAndNullForWhatIsNotKnown() throws Exception {
        measurements.add(Series.QUORATE, MetricIds.START_ALL, 2.5);
        var options = TestOptions.of(List.of("--only", "failure"));
        String json = JsonReport.of(Map.of("machine", "a \"b\"\n"), ResultRow.of(options, measurements, recorded));
        var report = Json.createReader(new StringReader(json)).readObject();
        assertThat(report.keySet()).containsExactly("facts", "rows");
        assertThat(report.getJsonObject("facts").getString("machine")).isEqualTo("a \"b\"\n");
        assertThat(report.getJsonArray("rows").getFirst().toString())
                .isEqualTo("{\"id\":\"start.all\",\"what\":\"Start: all 3 at once, until quorate\",\"unit\":\"s\","
                        + "\"quorate\":2.5,\"quorate_samples\":[2.5],\"note\":null,\"peer\":null,"
                        + "\"peer_samples\":[],\"peer_is_live\":false,\"ratio\":null,\"aim\":\"\","
                        + "\"met\":null,\"features\":null}");
        assertThat(json).endsWith("}\n");
    }

    @Test
    void eachRecordedFigureBelongsToARow() throws Exception {
        var rows = Metric.of(TestOptions.of(List.of(
                "--sizes",
                "64,1024,4096,16384,65536",
                "--only",
                "ring,files,start,idle,cold,gc,outage,ha,join,latency,warm,scale",
                "--peer")));
        assertThat(rows).extracting(Metric::id).doesNotHaveDuplicates();
        assertThat(rows.stream().map(Metric::id).map(recorded::value).filter(OptionalDouble::isPresent))
                .hasSize(recorded.count());
        assertThat(recorded.source()).contains("corosync", "pmxcfs");
    }

    @Test
    void comparesEachFeatureListWithTheSamePeer() throws Exception {
        measurements.add(Series.QUORATE, MetricIds.WARM, 300);
        measurements.add(Series.SECOND, MetricIds.WARM, 100);
        measurements.add(Series.PEER, MetricIds.WARM, 200);
        assertThat(table("--only", "warm", "--features", "core", "--features", "default")
                        .replaceAll(" +", " "))
                .containsSubsequence(
                        "(features: core)", "300 200 live 1.50", "(features: default)", "100 200 live 0.50");
    }

    @Test
    void overAnotherTransportOnlyPacemakerIsRecorded() throws Exception {
        assertThat(RecordedResults.of(3, TransportSettings.of("bench", "knet", "none", true))
                        .value(MetricIds.ha(HaPart.Failure.POWER_LOSS)))
                .hasValue(11);
        assertThat(RecordedResults.of(3, TransportSettings.of("bench", "knet", "none", true))
                        .value(MetricIds.LATENCY_P50))
                .isEmpty();
    }

    @Test
    void partsWithDefaultTimersHaveTheirOwnRows() throws Exception {
        measurements.add(Series.QUORATE, MetricIds.START_DEFAULT, 4);
        measurements.add(Series.PEER, MetricIds.START_DEFAULT, 2);
        measurements.add(Series.QUORATE, MetricIds.ha(HaPart.Failure.POWER_LOSS), 5.5);
        assertThat(table("--only", "ha", "--peer").replaceAll(" +", " "))
                .contains("Fresh nodes, default timers")
                .contains("until quorate s 4.00 2.00 live 2.00")
                .contains("the device reports off s 5.50 11.00 recorded 0.50")
                .doesNotContain("Node resources");
    }

    private String table(String... argv) throws Exception {
        return TextReport.of(
                Map.of("machine", "2 cores"), ResultRow.of(TestOptions.of(List.of(argv)), measurements, recorded));
    }
}
