package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.tools.bench.FileLoad.Operation;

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
    void tableShowsBothResultsTheRatioAndTheTarget() throws Exception {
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

                                                                   Quorate   peer            ratio  target
                Ordered messages
                  64 B, 1 sender                    msg/s             1000   2000  live       0.50  >= peer      missed
                  64 B, 1 sender                    MB/s                 -
                  64 B, 1 sender                    CPU s/GB         600.2  300.1  live       2.00
                  64 B, 3 senders                   msg/s                -  55900  recorded         >= peer
                  64 B, 3 senders                   MB/s                 -
                  64 B, 3 senders                   CPU s/GB             -
                Send to self-delivery, 64 B, one outstanding
                  p50                               us                  61    121  recorded   0.50  <= peer      met
                  p99                               us        not measured    258  recorded
                Send to self-delivery on an idle ring, 20 ms pause
                  p50                               us                   -    486  recorded         <= 0.5 peer
                  p99                               us                   -
                Start
                  all 3 at once, until quorate      s                    -                          <= 3
                Node resources
                  resident memory when idle         MB                   -     19  recorded
                  peak resident memory              MB                 180    104  recorded   1.73  <= 220       met
                  GC pauses during the measurement                       -
                  GC pause p99                      ms                   -
                  GC pause max                      ms                   -
                """);
    }

    @Test
    void programsGetTheSamplesAndNullForWhatIsNotKnown() throws Exception {
        measurements.add(Series.QUORATE, MetricIds.START_ALL, 2.5);
        var options = TestOptions.of(List.of("--only", "failure"));
        String json =
                JsonReport.of(Map.of("machine", "a \"b\"\n"), ResultRow.of(Metric.of(options), measurements, recorded));
        var report = Json.createReader(new StringReader(json)).readObject();
        assertThat(report.keySet()).containsExactly("facts", "rows");
        assertThat(report.getJsonObject("facts").getString("machine")).isEqualTo("a \"b\"\n");
        assertThat(report.getJsonArray("rows").getFirst().toString())
                .isEqualTo("{\"id\":\"start.all\",\"what\":\"Start: all 3 at once, until quorate\",\"unit\":\"s\","
                        + "\"quorate\":2.5,\"quorate_samples\":[2.5],\"note\":null,\"peer\":null,"
                        + "\"peer_samples\":[],\"peer_is_live\":false,\"ratio\":null,\"aim\":\"<= 3\","
                        + "\"met\":true}");
        assertThat(json).endsWith("}\n");
    }

    @Test
    void eachRecordedFigureBelongsToARowOrIsAFloor() throws Exception {
        var rows = Metric.of(TestOptions.of(List.of(
                "--sizes",
                "64,1024,4096,16384,65536",
                "--only",
                "ring,files,start,idle,cold,gc,outage,ha,join",
                "--peer")));
        assertThat(rows).extracting(Metric::id).doesNotHaveDuplicates();
        var floors = Stream.of(Operation.values()).map(FuseBaseline::id).distinct();
        assertThat(Stream.concat(rows.stream().map(Metric::id), floors)
                        .map(recorded::value)
                        .filter(OptionalDouble::isPresent))
                .hasSize(recorded.count());
        assertThat(recorded.source()).contains("corosync", "pmxcfs");
    }

    @Test
    void whereFuseIsTwiceAsFastPmxcfsIsTakenToBeSoToo() throws Exception {
        var step = new FilesPart.Step(Operation.CREATE, 4, false, 3);
        FilesPart.scale(measurements, step, new FileLoad.Result(4672, 1, 0.8, 2), 2 * 3396);
        assertThat(table("--only", "files", "--peer-scripts", "x").replaceAll(" +", " "))
                .contains("create, 4 writers op/s 4672 2336 scaled 2.00 >= 3.0 peer missed")
                .contains("create, 4 writers, p50 ms 0.80 1.60 scaled 0.50 <= peer met");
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
    void aPeerThatIsNotThereIsNeitherMetNorMissed() {
        assertThat(new Target.AtLeastOfPeer(1).met(1, OptionalDouble.empty())).isEmpty();
        assertThat(new Target.AtLeastOfPeer(3).met(299, OptionalDouble.of(100))).contains(false);
        assertThat(new Target.AtMostPeer().met(1, OptionalDouble.of(1))).contains(true);
        assertThat(new Target.AtMost(3).met(4, OptionalDouble.empty())).contains(false);
        assertThat(new Target.AtLeast(50).met(50, OptionalDouble.empty())).contains(true);
        assertThat(new Target.AtMostOfPeer(0.5).met(51, OptionalDouble.of(100))).contains(false);
    }

    @Test
    void whatIsKeptUnderLossIsMeasuredAgainstOurOwn() throws Exception {
        var rows = Metric.of(TestOptions.of(List.of("--only", "start", "--peer-scripts", "x", "--loss", "1,5,10")));
        assertThat(rows)
                .filteredOn(metric -> metric.id().contains(".kept."))
                .extracting(metric -> metric.id() + " " + metric.target().text())
                .containsExactly(
                        "loss.1.kept.1 >= 50",
                        "loss.1.kept.3 >= 50",
                        "loss.5.kept.1 >= 20",
                        "loss.5.kept.3 >= 20",
                        "loss.10.kept.1 ",
                        "loss.10.kept.3 ");
    }

    @Test
    void partsWithDefaultTimersHaveTheirOwnRows() throws Exception {
        measurements.add(Series.QUORATE, MetricIds.START_DEFAULT, 4);
        measurements.add(Series.PEER, MetricIds.START_DEFAULT, 2);
        measurements.add(Series.QUORATE, MetricIds.ha(HaPart.Failure.POWER_LOSS), 5.5);
        assertThat(table("--only", "ha", "--peer").replaceAll(" +", " "))
                .contains("Fresh nodes, default timers")
                .contains("until quorate s 4.00 2.00 live 2.00 <= 1.5 peer missed")
                .contains("the device reports off s 5.50 11.00 recorded 0.50 <= 10 met")
                .doesNotContain("Node resources");
    }

    private String table(String... argv) throws Exception {
        return TextReport.of(
                Map.of("machine", "2 cores"),
                ResultRow.of(Metric.of(TestOptions.of(List.of(argv))), measurements, recorded));
    }
}
