package org.quorate.integration.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Requires;

/** Runs the probes against the build, and compares the result with the recording of each release. */
@Tag("system")
class ReleasedSurfaceTest {
    private static final Path SURFACE = Path.of("src/test/surface");
    private static final Path OUTPUT = Path.of("target/surface");
    private static final Path TRANSCRIPT = Path.of("target/surface.log");

    private static List<Probe> probes;
    private static Releases releases;
    private static Recording build;

    /** Each probe has a timeout of its own. All of them take 10 minutes beside other tests, and twice that on a slow machine. */
    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    static void recordTheBuild(@TempDir Path evidence) throws IOException, InterruptedException {
        Requires.mount();
        Requires.programs(
                "unshare",
                "ip",
                "nft",
                "qemu-system-x86_64",
                "qemu-img",
                "lxc-start",
                "busybox",
                "oathtool",
                "python3");
        probes = Probe.readAll(SURFACE.resolve("probes"));
        releases = Releases.read(SURFACE);
        Files.createDirectories(OUTPUT);
        var errors = Path.of("target/surface.err");
        var builder = new ProcessBuilder(
                        SURFACE.resolve("record").toString(),
                        "../distribution/target/quorate",
                        "next",
                        OUTPUT.toString())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(TRANSCRIPT.toFile())
                .redirectError(errors.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("RECORDER_CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("RECORDER_EVIDENCE", evidence.toString());
        var recorder = builder.start();
        try {
            int exitCode = recorder.waitFor();
            assertThat(exitCode)
                    .as("%sThe replies are in %s.", Files.readString(errors), TRANSCRIPT)
                    .isZero();
        } finally {
            recorder.destroyForcibly();
        }
        build = Recording.read(OUTPUT);
    }

    @Test
    void theBuildDiffersFromTheReleasesOnlyByCorrections() {
        assertThat(releases.recordings()).isNotEmpty();
        assertThat(releases.breaks(build))
                .as("restore the behavior, or add a correction to corrections.txt; the replies are in %s", TRANSCRIPT)
                .isEmpty();
    }

    @Test
    void eachProbeSucceedsOrIsRefusedAsStated() {
        assertThat(probes.stream()
                        .filter(Probe::isRecorded)
                        .filter(probe -> !hasStatedOutcome(probe))
                        .map(Probe::key))
                .as("probes with the opposite outcome; the replies are in %s", TRANSCRIPT)
                .isEmpty();
    }

    private static boolean hasStatedOutcome(Probe probe) {
        var facts = build.entries(probe.file()).get(probe.key());
        return facts != null
                && Reply.isSuccess(Integer.parseInt(facts.getOrDefault(Recording.STATUS, "")))
                        != (probe.verb() == Probe.Verb.REFUSE);
    }

    @Test
    void eachCommandAndRouteHasASuccessAndARefusal() throws IOException {
        var coverage = new Coverage(probes, build, Bindings.read(Path.of("../distribution/target/quorate"), releases));
        assertThat(coverage.gaps()).as("add probes to %s/probes", SURFACE).isEmpty();
        assertThat(coverage.needlessOmissions()).as("needless omissions").isEmpty();
    }

    @Test
    void eachRecordingCoversItsRelease() {
        releases.recordings()
                .forEach((release, recording) -> assertThat(new Coverage(probes, recording).gaps())
                        .as("gaps in the recording of %s", release)
                        .isEmpty());
    }

    @Test
    void eachCorrectionIsUsedAndInTheChangeLog() throws IOException {
        assertThat(releases.unusedCorrections(build)).as("unused corrections").isEmpty();
        var changeLog = Files.readString(Path.of("../CHANGELOG.md")).replaceAll("\\s+", " ");
        assertThat(releases.corrections())
                .filteredOn(correction -> !changeLog.contains(correction.changeLog()))
                .as("corrections whose phrase is not in CHANGELOG.md")
                .isEmpty();
    }
}
