package org.quorate.fence.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/** The real agents, of which {@code fence_dummy} switches a file. */
@Tag("system")
class DebianAgentsTest {
    private static final Path PROGRAMS = Path.of("/usr/sbin");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * The agents of fence-agents 4.12, except the interactive {@code fence_ack_manual}. Other packages install programs
     * named {@code fence_*} too, such as Pacemaker's {@code fence_legacy}; the tests do not run those.
     */
    private static final Path NAMES = Path.of("src/test/resources/fence-agents-4.12.txt");

    private final ProgramAgent dummy = new ProgramAgent(PROGRAMS.resolve("fence_dummy"));

    @TempDir
    Path folder;

    @BeforeAll
    static void areInstalled() {
        var missing = Stream.of("fence_dummy", "fence_ipmilan", "fence_scsi")
                .filter(name -> !Files.exists(PROGRAMS.resolve(name)))
                .toList();
        if (!missing.isEmpty()) {
            System.err.println("SKIPPED: the tests of real fence agents need " + missing + " (package fence-agents)");
        }
        assumeTrue(missing.isEmpty(), "not installed: " + missing);
    }

    private static List<Path> programs() throws IOException {
        return Files.readAllLines(NAMES).stream()
                .map(PROGRAMS::resolve)
                .filter(Files::exists)
                .toList();
    }

    @Test
    void allSayWhatTheyUnderstand() throws Exception {
        var programs = programs();
        assertThat(programs).contains(PROGRAMS.resolve("fence_dummy"), PROGRAMS.resolve("fence_ipmilan"));
        var failures = programs.parallelStream()
                .filter(program -> !isUnderstood(program))
                .toList();
        assertThat(failures).isEmpty();
        assertThat(new ProgramAgent(PROGRAMS.resolve("fence_scsi")).metadata().fabric())
                .isTrue();
        assertThat(new ProgramAgent(PROGRAMS.resolve("fence_ipmilan"))
                        .metadata()
                        .fabric())
                .isFalse();
    }

    private static boolean isUnderstood(Path program) {
        try {
            return new ProgramAgent(program).metadata().parameters().size() > 3;
        } catch (Exception e) {
            return false;
        }
    }

    @Test
    void aNodeIsSwitchedAndSaysSo() throws Exception {
        var file = Files.writeString(folder.resolve("power"), "on");
        var node = Map.of("status_file", file.toString());
        assertThat(dummy.run(AgentAction.STATUS, node, TIMEOUT)).isEqualTo(new AgentAnswer.Power(true));
        assertThat(dummy.run(AgentAction.OFF, node, TIMEOUT)).isEqualTo(new AgentAnswer.Done());
        assertThat(file).hasContent("off");
        assertThat(dummy.run(AgentAction.STATUS, node, TIMEOUT)).isEqualTo(new AgentAnswer.Power(false));
        assertThat(dummy.run(AgentAction.OFF, node, TIMEOUT)).as("it is off").isEqualTo(new AgentAnswer.Done());
        assertThat(dummy.run(AgentAction.ON, node, TIMEOUT)).isEqualTo(new AgentAnswer.Done());
        assertThat(file).hasContent("on");
    }

    @Test
    void aDeviceThatDoesNotDoItIsNoSuccess() throws Exception {
        var stuck = Map.of("type", "fail", "power_timeout", "1");
        assertThat(dummy.run(AgentAction.OFF, stuck, TIMEOUT))
                .isEqualTo(new AgentAnswer.Failed("Timed out waiting to power OFF"));
    }
}
