package org.quorate.timeseries.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.timeseries.TimeSeries.Consolidation.AVERAGE;
import static org.quorate.timeseries.TimeSeries.Consolidation.MAX;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.support.SteadyClock;
import org.quorate.timeseries.TimeSeries.Timeframe;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;

class ArchivesTest {
    /** A multiple of six hours. */
    private static final long START = 1_800_014_400;

    @TempDir
    Path directory;

    private Duration uptime = Duration.ZERO;
    private Duration clockError = Duration.ZERO;
    private final SteadyClock clock =
            new SteadyClock(() -> Instant.now().plus(uptime).plus(clockError), () -> uptime.toNanos());

    private static List<Measurement> guest(long time, double cpu, long received) {
        return Measurement.all(
                Map.of("pve2.3-vm/100", "5:web:running:0:%d:2:%s:U::1:1:%d".formatted(time, cpu, received)));
    }

    private void write(int minute, double cpu, long received) throws IOException {
        new Archives(directory, clock).write(guest(0, cpu, received).getFirst(), START + 60L * minute);
    }

    private Map<String, Double> lastMinute(int minute) throws IOException {
        return new Archives(directory, clock)
                .read(Kind.GUEST, "100", Timeframe.HOUR, MAX, START + 60L * minute + 5)
                .getLast()
                .values();
    }

    @Test
    void keepsMeansMaximaAndRatesInAFixedSize() throws IOException {
        write(0, 0, 0);
        long size = Files.size(directory.resolve("guest/100.rrd"));
        for (int minute = 1; minute <= 30; minute++) {
            write(minute, minute % 2 == 0 ? 0.75 : 0.25, 6000L * minute);
        }
        assertThat(lastMinute(30))
                .containsEntry("cpu", 0.75)
                .containsEntry("netin", 100.0)
                .doesNotContainKeys("mem", "maxmem");
        var archives = new Archives(directory, clock);
        assertThat(archives.read(Kind.GUEST, "100", Timeframe.WEEK, AVERAGE, START + 1800)
                        .getLast()
                        .values())
                .containsEntry("cpu", 0.5);
        assertThat(archives.read(Kind.GUEST, "100", Timeframe.WEEK, MAX, START + 1800)
                        .getLast()
                        .values())
                .containsEntry("cpu", 0.75);
        assertThat(directory.resolve("guest/100.rrd")).hasSize(size);
        assertThat(size).isLessThan(600_000);
    }

    @ParameterizedTest
    @CsvSource({"HOUR,60,60", "DAY,60,1440", "WEEK,1800,336", "MONTH,1800,1440", "YEAR,21600,1440"})
    void anUnknownObjectHasEmptyRows(Timeframe timeframe, int step, int count) throws IOException {
        var rows = new Archives(directory, clock).read(Kind.NODE, "../n1", timeframe, AVERAGE, START + 7);
        assertThat(rows).hasSize(count).allMatch(row -> row.values().isEmpty());
        assertThat(rows.getLast().time()).isEqualTo(START);
        assertThat(rows.getFirst().time()).isEqualTo(START - (count - 1L) * step);
    }

    @Test
    void aCounterResetAndAnOutageAreUnknown() throws IOException {
        write(0, 0.5, 9000);
        write(1, 0.5, 10);
        assertThat(lastMinute(1)).containsKey("cpu").doesNotContainKey("netin");
        write(10, 0.5, 20);
        assertThat(lastMinute(5)).isEmpty();
    }

    @Test
    void recoversFromACorruptFileAndAWrongClock() throws IOException {
        write(10_000, 0.1, 0);
        uptime = Duration.ofDays(1);
        write(1, 0.2, 0);
        write(2, 0.5, 0);
        assertThat(lastMinute(2)).containsEntry("cpu", 0.5);
        Files.writeString(directory.resolve("guest/100.rrd"), "garbage");
        write(3, 0.5, 0);
        write(4, 0.25, 0);
        assertThat(lastMinute(4)).containsEntry("cpu", 0.25);
        assertThat(directory.resolve("guest/100.rrd.old")).hasContent("garbage");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, -400})
    void aClockThatIsBrieflyWrongErasesNothing(int days) throws IOException {
        uptime = Duration.ofDays(2);
        write(0, 0.5, 0);
        write(1, 0.5, 0);
        clockError = Duration.ofDays(days);
        write(days * 1440, 0.1, 0);
        write(days * 1440 + 1, 0.1, 0);
        new Archives(directory, clock).prune();
        clockError = Duration.ZERO;
        write(2, 0.25, 0);
        assertThat(lastMinute(1)).containsEntry("cpu", 0.5);
        assertThat(lastMinute(2)).containsEntry("cpu", 0.25);
    }

    @Test
    void deletesAFileAfterAYearWithoutMeasurements() throws IOException {
        write(0, 0, 0);
        uptime = Duration.ofDays(300);
        new Archives(directory, clock).prune();
        assertThat(directory.resolve("guest/100.rrd")).exists();
        uptime = Duration.ofDays(400);
        new Archives(directory, clock).prune();
        assertThat(directory.resolve("guest")).isEmptyDirectory();
    }

    @Test
    void averagesEachMeasurementOnce() {
        var averages = new MinuteAverages();
        averages.add(guest(10, 0.25, 100));
        averages.add(guest(20, 0.75, 300));
        averages.add(guest(20, 0.75, 300));
        assertThat(averages.drain().getFirst().values())
                .containsEntry("cpu", 0.5)
                .containsEntry("netin", 300.0);
        averages.add(guest(20, 0.75, 300));
        assertThat(averages.drain()).isEmpty();
    }

    @Test
    void aPublishedKeyCannotNameAnotherDirectory() {
        assertThat(Measurement.all(
                        Map.of("pve2-node/../x", "1", "pve2-storage/n1/..", "1", "pve2-storage/n1/local", "1:8:2")))
                .containsExactly(
                        new Measurement(Kind.STORAGE, "n1/local", Map.of("time", 1.0, "total", 8.0, "used", 2.0)));
    }

    @Test
    void aStoppedGuestIsNotArchived() {
        assertThat(Measurement.all(Map.of(
                        "pve-vm-9.0/100", "0:web:stopped:0:5:2:U:1024",
                        "pve2.3-vm/101", "0::stopped:0:5:2:U:1024",
                        "pve-vm-9.0/102", "9:stopped:paused:0:5:2:U:1024")))
                .extracting(Measurement::name)
                .containsExactly("102");
    }
}
