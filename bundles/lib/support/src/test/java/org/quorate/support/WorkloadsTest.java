package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkloadsTest {
    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    /** Protection needs privileges, so this test only moves the values in the direction that needs none. */
    @Test
    void theWrappersSetTheOomScoreTheNiceValueAndTheIoClass() throws Exception {
        var inherited = Systemd.run(List.of("sh", "-c", "nice; cat /proc/self/oom_score_adj"));
        assumeTrue(inherited.equals("0\n0"), "the tests run with other priorities");
        var command = new ArrayList<>(List.of("choom", "-n", "300", "--", "ionice", "-c", "3"));
        command.addAll(Workloads.priorities(-4, -900));
        command.addAll(List.of("sh", "-c", "nice; cat /proc/self/oom_score_adj; ionice"));
        assertThat(Systemd.run(command)).startsWith("4\n0\nnone");
    }

    @Test
    void aNodeWithLowerPrioritiesPassesThemOn() {
        assertThat(String.join(" ", Workloads.priorities(10, 200))).doesNotContain("/nice", "choom");
    }

    @Test
    void aProgramKeepsItsProcessIdArgumentsAndEnvironment() throws Exception {
        var process = Workloads.start(new ProcessBuilder("/bin/sh", "-c", "echo $$ \"$0\"", "-n $HOME"));
        assertThat(output(process)).isEqualTo(process.pid() + " -n $HOME\n");
        var builder = new ProcessBuilder("/usr/bin/env");
        builder.environment().clear();
        builder.environment().put("OCF_RESKEY_a-b", "1");
        assertThat(output(Workloads.start(builder))).isEqualTo("OCF_RESKEY_a-b=1\n");
        assertThat(builder.command()).containsExactly("/usr/bin/env");
    }

    @Test
    void aMissingProgramIsAnError() {
        assertThatThrownBy(() -> Workloads.start(new ProcessBuilder("/no/such/program")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("/no/such/program");
    }

    @Test
    void onlyASystemServiceGivesItsWorkloadsAScope() {
        for (var group : List.of("0::/system.slice/", "1:name=systemd:/a.slice/a-b.slice/", "0::/")) {
            assertThat(Systemd.service(group + "quorate.service\n")).contains("quorate.service");
        }
        assertThat(Systemd.service("0::/user.slice/user-0.slice/user@0.service\n"))
                .isEmpty();
        assertThat(Systemd.service("0::/system.slice/docker-1.scope\n")).isEmpty();
    }
}
