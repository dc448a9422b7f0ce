package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.launcher.StartException;

class OutputParsingTest {
    @Test
    void runsFsbenchInTheMountNamespaceOfTheNode() {
        var program = Path.of("/run/fsbench");
        assertThat(FileProgram.in(Path.of("/proc/42/root/n1/pve/a"), program))
                .containsExactly("nsenter", "--mount", "--target=42", "/run/fsbench", "/n1/pve/a");
        assertThat(FileProgram.in(Path.of("/n1/pve/a"), program)).containsExactly("/run/fsbench", "/n1/pve/a");
    }

    @Test
    void spreadsAllWritersOverTheProcesses() {
        assertThat(FileProgram.shares(16, 3)).containsExactly(6, 5, 5);
        assertThat(FileProgram.shares(4, 1)).containsExactly(4);
        assertThat(FileProgram.shares(2, 3)).containsExactly(1, 1);
    }

    @Test
    void diskWritesExcludeCancelledWrites() throws StartException {
        var io = List.of("wchar: 99999", "read_bytes: 7", "cancelled_write_bytes: 4096", "write_bytes: 5000004096");
        assertThat(DiskWrites.parse(io)).isEqualTo(5_000_000_000L);
        assertThatThrownBy(() -> DiskWrites.parse(io.subList(0, 3))).hasMessageContaining("no field write_bytes");
    }

    @Test
    void diskWritesPerChangeAreThoseOfTheBusiestNode() {
        assertThat(UpdateWear.kibibytesPerChange(List.of(90_000L, 1024L), List.of(91_024L, 11_264L), 4))
                .isEqualTo(2.5);
    }

    @Test
    void reportsStealTimeAsAPercentage() {
        var began = ProcessorTime.of("cpu  100 0 50 800 0 0 0 50 7 7");
        assertThat(ProcessorTime.of("cpu  200 0 100 825 0 0 0 75 9 9").stolenSince(began))
                .isEqualTo("; CPU steal time 12.5%");
        assertThat(ProcessorTime.of("cpu  200 0 100 825 0 0 0 50 9 9").stolenSince(began))
                .isEmpty();
    }

    @Test
    void theLastLineOfPairsCounts() throws StartException {
        var reply = KeyValues.parse("note: a=1\nnode=2 msgs_s=1500 mb_s=1.5 gc_ms=1,2\n\ndone\n");
        assertThat(reply.number("msgs_s")).isEqualTo(1500);
        assertThat(reply.numbers("gc_ms")).containsExactly(1.0, 2.0);
        assertThat(reply.numbers("other")).isEmpty();
        assertThatThrownBy(() -> reply.number("p50_us"))
                .hasMessageContaining("p50_us=NUMBER")
                .hasMessageContaining("msgs_s=1500");
    }

    @Test
    void theThroughputOfARunIsTheMeanOfItsNodes() throws StartException {
        var result = QuorateNodes.throughput(
                List.of(
                        KeyValues.parse("msgs_s=100 mb_s=1 cpu=0.5 gc_ms=5"),
                        KeyValues.parse("msgs_s=200 mb_s=2 cpu=0.25 gc_ms="),
                        KeyValues.parse("msgs_s=300 mb_s=3 cpu=0.25")),
                "cpu");
        assertThat(result.messages()).isEqualTo(200);
        assertThat(result.megabytes()).isEqualTo(2);
        assertThat(result.gcMillis()).containsExactly(5.0);
        assertThat(result.cores()).isEqualTo(1);
        assertThat(result.cpuSecondsPerGigabyte()).hasValue(500);
    }

    @Test
    void omitsCpuCostWithoutDeliveries() throws StartException {
        var result = QuorateNodes.throughput(List.of(KeyValues.parse("msgs_s=0 mb_s=0 daemon_cpu=0.1")), "daemon_cpu");
        assertThat(result.cpuSecondsPerGigabyte()).isEmpty();
    }

    @Test
    void usesTheTimesOfTheSlowestWriter() throws StartException {
        var result = FileProgram.result(List.of(
                KeyValues.parse("secs=4.00 ops=400 p50_us=1000.0 p99_us=9000.0 errors=0"),
                KeyValues.parse("secs=4.01 ops=200 p50_us=2000.0 p99_us=3000.0 errors=0")));
        assertThat(result).isEqualTo(new FileLoad.Result(600, 4.01, 2, 9));
    }

    @Test
    void rejectsTheResultOfAFailedWriter() {
        var failed =
                KeyValues.parse("secs=4.00 ops=400 p50_us=1000.0 p99_us=9000.0 errors=1 last_error=Permission denied");
        assertThatThrownBy(() -> FileProgram.result(List.of(failed)))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("last_error=Permission");
    }

    @Test
    void parsesMemoryFromProcStatus() throws StartException {
        var memory = Memory.parse(List.of("Name:\tjava", "VmHWM:\t  250000 kB", "VmRSS:\t  125000 kB"));
        assertThat(memory.now()).isEqualTo(128);
        assertThat(memory.peak()).isEqualTo(256);
        assertThatThrownBy(() -> Memory.parse(List.of("Name:\tjava"))).hasMessageContaining("VmRSS:");
    }

    @Test
    void parsesQuorumtoolOutput() throws StartException {
        String text = """
                Quorum information
                ------------------
                Nodes:            3
                Node ID:          1
                Quorate:          Yes
                """;
        assertThat(CorosyncNodes.quorate(text, 3)).isTrue();
        assertThat(CorosyncNodes.quorate(text, 2)).isFalse();
        assertThat(CorosyncNodes.quorate(text.replace("Yes", "No"), 3)).isFalse();
        assertThat(CorosyncNodes.ring("Node ID:          1\nRing ID:          1.2a\n"))
                .isEqualTo("1.2a");
        assertThat(CorosyncTools.version("Corosync Cluster Engine, version '3.1.7'\nCopyright ..."))
                .isEqualTo("3.1.7");
    }

    @Test
    void ourConfigurationIsAnOrdinaryOneWithTheTokenTimeoutOfThePeer() throws Exception {
        var network = Network.Loopback.free(4);
        var config = ClusterConfig.parse(
                BenchConfig.text(
                        network,
                        5405,
                        TransportSettings.DEFAULT,
                        Timers.TUNED,
                        OptionalInt.of(1500),
                        List.of(1, 2, 3, 4),
                        Optional.empty()),
                "corosync.conf");
        assertThat(config.warnings()).isEmpty();
        assertThat(config.nodes()).hasSize(4);
        assertThat(config.totem().tokenMillis()).isEqualTo(1500 + 2 * 650);
        assertThat(config.totem().options()).containsEntry("interface.0.mcastport", Integer.toString(network.port()));
        assertThat(config.totem().encrypted()).isFalse();
    }

    @Test
    void defaultTimersAreAbsentFromTheConfiguration() throws Exception {
        String text = BenchConfig.text(
                Network.Loopback.free(3),
                5405,
                TransportSettings.DEFAULT,
                Timers.DEFAULT,
                OptionalInt.empty(),
                List.of(1, 2, 3),
                Optional.empty());
        assertThat(text).doesNotContain("token", "seqno_unchanged_const");
        assertThat(ClusterConfig.parse(text, "corosync.conf").warnings()).isEmpty();
    }

    @Test
    void aServiceIsStartedOnlyInThatStateAndOnThatNode() {
        assertThat(HaPart.isStarted("Service    State    Node\nocf:bench  started  n3\n", "n3"))
                .isTrue();
        assertThat(HaPart.isStarted("ocf:bench  started  n12\n", "n1")).isFalse();
        assertThat(HaPart.isStarted("ocf:bench  relocate  n3\n", "n3")).isFalse();
    }

    @Test
    void idleCpuIsAPercentageOfOneCorePerNode() {
        assertThat(IdlePart.percentPerNode(Duration.ofMillis(300), Duration.ofSeconds(20), 3))
                .isEqualTo(0.5);
    }

    @Test
    void anEncryptedRunHasAKeyBesideEachConfiguration(@TempDir Path directory) throws Exception {
        var transportSettings = TransportSettings.of("bench", "knet", "aes256/sha256", true);
        Path file = directory.resolve("corosync.conf");
        Path other = Files.createDirectories(directory.resolve("n1/etc")).resolve("corosync.conf");
        var key = ClusterKey.create(directory);
        key.copyBeside(other);
        var config = ClusterConfig.parse(
                BenchConfig.text(
                        Network.Loopback.free(3),
                        5405,
                        transportSettings,
                        Timers.TUNED,
                        OptionalInt.of(1000),
                        List.of(1, 2, 3),
                        Optional.empty()),
                "corosync.conf");
        assertThat(config.totem().transport()).isEqualTo("knet");
        assertThat(config.totem().encrypted()).isTrue();
        assertThat(AuthKey.read(config, file).orElseThrow().warning()).isEmpty();
        assertThat(AuthKey.read(config, other).orElseThrow().bytes())
                .hasSize(256)
                .isEqualTo(Files.readAllBytes(key.file()));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key.file())))
                .isEqualTo("r--------");
    }
}
