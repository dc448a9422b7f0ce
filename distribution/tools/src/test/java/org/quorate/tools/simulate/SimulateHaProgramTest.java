package org.quorate.tools.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;

class SimulateHaProgramTest {
    private static String run(String arguments) throws StartException {
        var output = new ByteArrayOutputStream();
        var command = Commands.parse("quorate simulate", new SimulateCommand(), List.of(arguments.split(" ")));
        assertThat(SimulateHaProgram.run(command.haOptions(), new PrintStream(output, true, UTF_8)))
                .isZero();
        return output.toString(UTF_8);
    }

    @Test
    void tracesOneSeedAndCountsMany() throws StartException {
        assertThat(run("--ha --seed 1 --seconds 10 --layout two-node --fault none --trace"))
                .contains("starts sim:a", "a service runs on at most one node", "all invariants held")
                .doesNotContain("n3", "FAULT");
        assertThat(run("--ha --seeds 2 --seconds 10 --json")).contains("\"runs\": 2,", "\"failed\": 0,");
    }

    @Test
    void listsTheChoicesForAnUnknownName() {
        assertThatThrownBy(() -> run("--ha --fault kill,crash"))
                .hasMessageContaining("found crash, must be one of power-loss");
        assertThatThrownBy(() -> run("--ha --layout big")).hasMessageContaining("found big, must be one of two-node");
    }

    @Test
    void rejectsOptionsOfTheRingSimulation() {
        assertThatThrownBy(() -> run("--ha --nodes 3")).hasMessageContaining("--nodes cannot be used with --ha");
        assertThatThrownBy(() -> run("--ha --threads 2")).hasMessageContaining("--threads cannot be used with --ha");
    }
}
