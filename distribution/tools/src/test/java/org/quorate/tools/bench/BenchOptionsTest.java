package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.BenchOptions.Part;

class BenchOptionsTest {
    @Test
    void withoutOptionsAllIsMeasuredOnLoopback() throws StartException {
        var options = TestOptions.of(List.of());
        assertThat(options.parts()).containsExactly(Part.RING, Part.FILES, Part.START, Part.FAILURE);
        assertThat(options.sizes()).containsExactly(64, 1024, 16384, 65536);
        assertThat(options.losses()).isEmpty();
        assertThat(options.seconds()).isEqualTo(4);
        assertThat(options.namespaces()).isFalse();
        assertThat(options.transportSettings()).isEqualTo(new TransportSettings("udpu", "none", "none"));
        assertThat(options.transportSettings().text()).isEqualTo("udpu, not encrypted");
    }

    @Test
    void withKnetThereMayBeEncryption() throws StartException {
        var plain = TestOptions.of(List.of("--transport", "knet")).transportSettings();
        assertThat(plain).isEqualTo(new TransportSettings("knet", "none", "none"));
        assertThat(plain.encrypted()).isFalse();
        assertThat(TestOptions.of(List.of("--transport", "knet", "--crypto", "none"))
                        .transportSettings())
                .isEqualTo(plain);
        var encrypted = TestOptions.of(List.of("--transport=knet", "--crypto=aes256/sha256"))
                .transportSettings();
        assertThat(encrypted.encrypted()).isTrue();
        assertThat(encrypted.text()).isEqualTo("knet, aes256/sha256");
    }

    @Test
    void withAPeerBothAreInNamespacesUnlessOtherwiseSaid() throws StartException {
        assertThat(TestOptions.of(List.of("--peer-scripts", "x")).namespaces()).isTrue();
        assertThat(TestOptions.of(List.of("--peer-scripts", "x", "--on-loopback"))
                        .namespaces())
                .isFalse();
    }

    @Test
    void linksFailWhereThereCanBeTwo() throws StartException {
        assertThat(TestOptions.of(List.of("--transport", "knet", "--peer-scripts", "x"))
                        .has(Part.FAILOVER))
                .isTrue();
        assertThat(TestOptions.of(List.of("--transport", "knet")).has(Part.FAILOVER))
                .isFalse();
        assertThat(TestOptions.of(List.of("--peer-scripts", "x")).has(Part.FAILOVER))
                .isFalse();
    }

    @Test
    void severalPartsAndSizesStandWithCommasBetween() throws StartException {
        var options = TestOptions.of(List.of("--only", "ring,start", "--sizes=64,1000,64"));
        assertThat(options.parts()).containsExactly(Part.RING, Part.START);
        assertThat(options.sizes()).containsExactly(64, 1000);
        assertThat(TestOptions.of(List.of("--peer-scripts", "x", "--loss", "1,5"))
                        .losses())
                .containsExactly(1, 5);
    }

    @Test
    void peerUsesTheShippedScriptsUnlessADirectoryIsGiven() throws StartException {
        var shipped = TestOptions.of(List.of("--peer", "--loss", "1"));
        assertThat(shipped.peerScripts()).contains(Path.of("/opt/quorate/share/peer-scripts"));
        assertThat(shipped.namespaces()).isTrue();
        assertThat(TestOptions.of(List.of("--peer", "--peer-scripts", "/x")).peerScripts())
                .contains(Path.of("/x"));
        assertThat(TestOptions.of(List.of()).peerScripts()).isEmpty();
    }

    @Test
    void defaultTimersLeaveTheTokenUnsetUnlessItIsGiven() throws StartException {
        var unset = TestOptions.of(List.of("--only", "start,outage", "--peer"));
        assertThat(Timers.DEFAULT.token(unset)).isEmpty();
        assertThat(Timers.TUNED.token(unset)).hasValue(1000);
        var given = TestOptions.of(List.of("--only", "start,outage", "--peer", "--token", "2475"));
        assertThat(Timers.DEFAULT.token(given)).hasValue(2475);
        assertThat(Timers.TUNED.token(given)).hasValue(2475);
    }

    @Test
    void aClusterIsStartedOnlyIfAPartUsesIt() throws StartException {
        assertThat(TestOptions.of(List.of()).uses(Timers.DEFAULT)).isFalse();
        assertThat(TestOptions.of(List.of("--only", "gc")).uses(Timers.DEFAULT)).isTrue();
        assertThat(TestOptions.of(List.of("--only", "gc")).uses(Timers.TUNED)).isFalse();
        assertThat(TestOptions.of(List.of("--only", "gc", "--peer", "--loss", "1"))
                        .uses(Timers.TUNED))
                .isTrue();
    }

    @Test
    void refusesSettingsWithAWatchdog(@TempDir Path directory) throws Exception {
        Path settings = Files.writeString(
                directory.resolve("quorate.json"),
                "{\"org.quorate.ha\": {\"watchdog\": \"%s/device\"}}".formatted(directory));

        assertThatThrownBy(() -> TestOptions.of(List.of("--settings", settings.toString())))
                .hasMessageContaining("configures a watchdog");

        Files.writeString(settings, "{\"org.quorate.ha\": {\"watchdog\": \"\", \"watchdog.seconds\": 9}}");
        assertThat(TestOptions.of(List.of("--settings", settings.toString())).settings())
                .contains(settings);
    }

    @Test
    void addsTheBenchFeatureOnlyForPartsThatUseIt() throws StartException {
        var scale = TestOptions.of(List.of("--only=scale", "--peer", "--nodes=32", "--features=core"));
        assertThat(scale.features(Series.QUORATE)).contains("core");
        assertThat(scale.uses(Timers.DEFAULT)).isFalse();
        assertThat(TestOptions.of(List.of("--features=core,ha")).features(Series.QUORATE))
                .contains("core,ha,bench");
        assertThat(TestOptions.of(List.of()).features(Series.QUORATE)).isEmpty();
    }

    @Test
    void updatesUseDefaultTimersAndCanCompareTwoFeatureLists() throws StartException {
        var options = TestOptions.of(List.of("--only=updates", "--features=core", "--features=default"));
        assertThat(options.uses(Timers.DEFAULT)).isTrue();
        assertThat(options.uses(Timers.TUNED)).isFalse();
        assertThat(options.needsPeerFiles()).isTrue();
        assertThat(options.features(Series.SECOND)).contains("default");
        assertThat(Metric.of(options))
                .extracting(Metric::id)
                .endsWith(
                        "updates.fresh.p50",
                        "updates.fresh.p99",
                        "updates.warm.p50",
                        "updates.warm.p99",
                        "updates.rate.1",
                        "updates.rate.16",
                        "updates.disk.busy",
                        "updates.disk.paced",
                        "updates.disk.pieces");
    }

    @Test
    void scaleReportsCreatesAndUpdates() throws StartException {
        assertThat(Metric.of(TestOptions.of(List.of("--only=scale", "--peer"))))
                .extracting(Metric::id)
                .contains("scale.create", "scale.update");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --only rings                         | must be one of ring, files, start, failover, failure
                    --sizes 64,x                         | --sizes: found 64,x
                    --sizes 0                            | --sizes: found 0
                    --loss 1                             | --loss needs --peer or --peer-scripts DIR
                    --peer-scripts x --loss 1 --on-loopback | --loss needs
                    --peer-scripts x --loss 31           | --loss: found 31, must be numbers from 1 to 30
                    --only failover                      | --only failover needs --transport knet, --peer or --peer-scripts DIR
                    --only failover --peer-scripts x     | --only failover needs --transport knet
                    --only failover --transport knet --peer-scripts x --on-loopback | --only failover needs
                    --only stores --peer-scripts x       | --only stores needs --peer or --peer-scripts DIR, --store-jars DIR
                    --only stores --store-jars y         | --only stores needs
                    --only stores --peer-scripts x --store-jars y --nodes 5 | --only stores needs
                    --only recovery --nodes 2            | --only recovery needs three nodes
                    --only join --nodes 2                | --only join needs three nodes
                    --only outage                        | --only outage needs --peer or --peer-scripts DIR
                    --only ha --peer --on-loopback       | --only ha needs
                    --only scale                         | --only scale needs --peer
                    --features core --features default   | --features can be given twice for the parts idle
                    --only idle --features a --features b --features c | --features can be given twice
                    --token 50                           | --token: found 50
                    --nodes 50                           | --nodes: found 50
                    --transport sctp                     | --transport: found sctp, must be one of udpu, knet, udp
                    --transport knet --crypto aes256     | --crypto: found aes256, must be none or CIPHER/HASH
                    --transport knet --crypto aes256/none | --crypto: found aes256/none, must be
                    --transport knet --crypto des/sha256 | --crypto: found des/sha256, must be
                    --peer-scripts x --crypto aes256/sha256 | --crypto aes256/sha256 with a peer needs --transport knet
                    --in-namespaces                      | needs --peer or --peer-scripts DIR
                    --peer-scripts x --in-namespaces --on-loopback | mutually exclusive
                    ring                                 | unexpected ring
                    """)
    void whatCannotBeUnderstoodIsNamed(String argv, String message) {
        assertThatThrownBy(() -> TestOptions.of(List.of(argv.split(" "))))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(StartException.CONFIGURATION))
                .hasMessageContaining(message);
    }
}
