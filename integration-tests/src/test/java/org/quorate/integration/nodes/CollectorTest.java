package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with a large heap is not stopped for a collection of all of it: the others would go on without it. */
@Tag("slow")
class CollectorTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "'', Serial",
        "-Xmx1500m, Serial",
        "-Xmx2g, G1",
        "-Xmx16G, G1",
        "-Xmx2048m, G1",
        "-Xmx12000m, G1",
        "-Xmx6g -Xmx1g, Serial",
        "-XX:+UseSerialGC -Xmx6g, Serial",
        "-XX:+UseParallelGC, Parallel"
    })
    void theCollectorFollowsTheHeapUnlessOneIsNamed(String options, String collector) throws Exception {
        var result = new Program(Path.of("env"))
                .run(
                        "QUORATE_JAVA_OPTS=-Xlog:gc " + options,
                        Program.ofDistribution().path().toString(),
                        "node",
                        "--help");
        assertThat(result.exitCode()).as("%s", result).isZero();
        assertThat(result.output()).contains("Using " + collector);
    }

    @ParameterizedTest
    @CsvSource({
        "'', --features core, 4, false",
        "'', --features core --rest 0, 4, false",
        "'', '--features core,guests', 4, false",
        "-XX:TieredStopAtLevel=1, --features core, 1, true",
        "-XX:TieredStopAtLevel=4, --features core, 4, true"
    })
    void everyNodeHasC2UnlessTheOperatorChooses(String options, String arguments, int level, boolean profiles)
            throws Exception {
        var result = new Program(Path.of("env"))
                .run(
                        "QUORATE_JAVA_OPTS=-XX:+UnlockDiagnosticVMOptions -XX:+PrintFlagsFinal " + options,
                        "sh",
                        "-c",
                        "\"$0\" node " + arguments + " --help",
                        Program.ofDistribution().path().toString());

        assertThat(result.exitCode()).as("%s", result).isZero();
        assertThat(result.output())
                .containsPattern("TieredStopAtLevel += " + level)
                .containsPattern("C1ProfileCalls += true")
                .containsPattern("C1ProfileBranches += " + profiles);
    }
}
