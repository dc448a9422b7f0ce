package org.quorate.fence.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;

/** Checks the mock, and the agent's parameter names, against Debian's program. */
@Timeout(120)
@Tag("slow")
class DebianProgramTest {
    private static final Path PROGRAM = Path.of("/usr/sbin/fence_redfish");
    private static final String INSECURE = "ssl_insecure=1";

    private record Result(int status, String output) {}

    @BeforeEach
    void requireProgram() {
        assumeTrue(Files.isExecutable(PROGRAM), "the package fence-agents is not installed");
    }

    @ParameterizedTest
    @EnumSource
    void theProgramRebootsEachModel(BmcModel model) throws Exception {
        try (var bmc = new RedfishMock(model)) {
            var changes = new CopyOnWriteArrayList<Boolean>();
            bmc.system().onPowerChange(changes::add);
            var result = run("reboot", Devices.parameters(bmc, INSECURE));
            assertThat(result.status()).as(result.output()).isZero();
            assertThat(changes).containsExactly(false, true);
            assertThat(bmc.system().resets()).containsExactly("ForceOff", "On");
        }
    }

    @Test
    void theProgramFailsWithAWrongPasswordOrAnUnknownCertificate() throws Exception {
        try (var bmc = new RedfishMock(BmcModel.IDRAC)) {
            assertThat(run("off", Devices.parameters(bmc)).status()).isOne();
            assertThat(bmc.requests()).isEmpty();
            bmc.setPassword("changed");
            assertThat(run("off", Devices.parameters(bmc, INSECURE)).status()).isOne();
            assertThat(bmc.requests()).isNotEmpty();
            assertThat(bmc.system().isOn()).isTrue();
        }
    }

    @Test
    void theProgramSwitchesTheLastOfSeveralSystems() throws Exception {
        try (var bmc = new RedfishMock(BmcModel.ILO5)) {
            var last = bmc.addSystem("2");
            assertThat(run("off", Devices.parameters(bmc, INSECURE)).status()).isZero();
            assertThat(last.isOn()).isFalse();
            assertThat(bmc.system().isOn()).isTrue();
        }
    }

    @Test
    void everyNameOfASharedParameterSelectsTheSameParameter() throws Exception {
        var agent = new RedfishAgent().metadata();
        var declared = Pattern.compile("<parameter name=\"([^\"]+)\"[^>]*>\\s*<getopt mixed=\"(?:-(\\w), )?--([\\w-]+)")
                .matcher(run("metadata", Map.of()).output())
                .results()
                .toList();
        for (var names : declared) {
            var parameter = agent.parameter(names.group(3));
            assertThat(agent.parameter(names.group(1))).as(names.group(1)).isEqualTo(parameter);
            if (names.group(2) != null) {
                assertThat(agent.parameter(names.group(2))).as(names.group(2)).isEqualTo(parameter);
            }
        }
        assertThat(agent.parameters().stream().map(parameter -> parameter.name()))
                .filteredOn(name ->
                        declared.stream().noneMatch(names -> names.group(1).equals(name)))
                .containsExactly("ssl_fingerprint", "ssl_ca");
    }

    private static Result run(String action, Map<String, String> parameters) throws Exception {
        var builder = new ProcessBuilder(PROGRAM.toString()).redirectErrorStream(true);
        builder.environment().clear();
        var process = builder.start();
        try {
            try (var input = process.outputWriter(UTF_8)) {
                input.write("action=" + action + "\n");
                for (var entry : parameters.entrySet()) {
                    input.write(entry.getKey() + "=" + entry.getValue() + "\n");
                }
            }
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return new Result(process.waitFor(), output);
        } finally {
            process.destroyForcibly();
        }
    }
}
