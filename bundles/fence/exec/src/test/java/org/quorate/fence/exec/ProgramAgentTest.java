package org.quorate.fence.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

@Tag("slow")
class ProgramAgentTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private ProgramAgent agent(String script) throws IOException {
        var program = folder.resolve("fence_test");
        Files.writeString(program, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new ProgramAgent(program);
    }

    @ParameterizedTest
    @CsvSource({
        "STATUS, 0, Power[on=true]",
        "STATUS, 2, Power[on=false]",
        "STATUS, 1, Failed[reason=no plug]",
        "OFF, 0, Done[]",
        "OFF, 2, Failed[reason=no plug]",
        "ON, 1, Failed[reason=no plug]"
    })
    void theExitStatusIsTheAnswer(AgentAction action, int status, String answer) throws Exception {
        var agent = agent("echo '2026-01-02 03:04:05,678 ERROR: Failed: no plug' >&2\nexit " + status);
        assertThat(agent.run(action, Map.of(), TIMEOUT)).hasToString(answer);
    }

    /** An agent that is not told what to do reboots, and what stands on a command line can be read by all. */
    @Test
    void theActionComesFirstAndNothingIsOnTheCommandLine() throws Exception {
        var agent = agent("cat > " + folder + "/in; echo $# >> " + folder + "/in");
        var parameters = new TreeMap<>(Map.of("ip", "10.0.0.1", "password", " a=\"b\" ", "a", "1"));
        assertThat(agent.run(AgentAction.OFF, parameters, TIMEOUT)).isEqualTo(new AgentAnswer.Done());
        assertThat(folder.resolve("in")).hasContent("action=off\na=1\nip=10.0.0.1\npassword=\" a=\"b\" \"\n0");
    }

    @Test
    void aParameterCannotBecomeAnother() {
        assertThatThrownBy(() -> ProgramAgent.input("off", Map.of("ip", "x\naction=on")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ProgramAgent.input("off", Map.of("action", "on")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** The child keeps the pipes open, as the programs that agents wrap do. */
    @Test
    void whoDoesNotAnswerIsEndedWithAllThatItStarted() throws Exception {
        var agent = agent("sleep 1000 & echo $! > " + folder + "/child; wait");
        var timeout = Duration.ofSeconds(1);
        assertThat(agent.run(AgentAction.OFF, Map.of(), timeout)).isEqualTo(new AgentAnswer.Silent(timeout));
        long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
        ProcessHandle.of(child).ifPresent(handle -> handle.onExit().join());
    }

    @Test
    void whoTellsTooMuchIsHeardToItsEnd() throws Exception {
        var agent = agent("head -c 5000000 /dev/zero; head -c 5000000 /dev/zero >&2");
        assertThat(agent.run(AgentAction.ON, Map.of(), TIMEOUT)).isEqualTo(new AgentAnswer.Done());
    }

    @Test
    void itsMetadataSaysWhatItUnderstands() throws Exception {
        var metadata = agent("""
                cat <<XML
                <?xml version="1.0" ?>
                <resource-agent name="fence_test" shortdesc="For a test">
                <parameters>
                  <parameter name="action" required="1"><getopt mixed="-o, --action=[action]" /></parameter>
                  <parameter name="ip" required="1" obsoletes="ipaddr">
                    <getopt mixed="-a, --ip=[ip]" /><content type="string"/><shortdesc lang="en">Its address</shortdesc>
                  </parameter>
                  <parameter name="ssl_secure"><getopt mixed="--ssl-secure" /></parameter>
                </parameters>
                <actions><action name="on" automatic="0"/><action name="reboot"/></actions>
                </resource-agent>
                XML
                """).metadata();
        assertThat(metadata.description()).isEqualTo("For a test");
        assertThat(metadata.fabric()).isFalse();
        for (var word : new String[] {"ip", "ipaddr", "a"}) {
            assertThat(metadata.parameter(word)).get().hasFieldOrPropertyWithValue("name", "ip");
        }
        assertThat(metadata.parameter("ssl-secure")).isPresent();
        assertThat(metadata.parameter("IP")).isEmpty();
        assertThat(metadata.parameter("action")).as("the caller's").isEmpty();
    }

    @Test
    void declaresRequiredAndSecretParametersAndLeavesDefaultsToTheProgram() throws Exception {
        var agent = agent("""
                cat <<XML
                <resource-agent><parameters>
                  <parameter name="ip" required="1" obsoletes="ipaddr"/>
                  <parameter name="ipaddr" required="1" deprecated="1"/>
                  <parameter name="ipport" required="1"><content default="22"/><shortdesc>Port</shortdesc></parameter>
                  <parameter name="snmp_priv_passwd"/>
                  <parameter name="password_script"/>
                </parameters></resource-agent>
                XML
                """);
        var rules = agent.parameterRules();
        assertThat(rules).filteredOn(ParameterRule::required).containsExactly(ParameterRule.required("ip"));
        assertThat(rules).filteredOn(ParameterRule::secret).containsExactly(ParameterRule.secret("snmp_priv_passwd"));
        assertThat(rules).allMatch(rule -> rule.defaultValue().isEmpty());
        assertThat(agent.metadata().parameter("ipport").orElseThrow().description())
                .isEqualTo("Port (default: 22)");
    }

    @ParameterizedTest
    @CsvSource({
        "exit 1, returned no valid metadata: exit status 1",
        "echo no xml, returned no valid metadata",
        "'echo \"<!DOCTYPE a [<!ENTITY b SYSTEM \\\"file:///etc/passwd\\\">]><a>&b;</a>\"', returned no valid metadata"
    })
    void whoHasNoMetadataCannotBeUsed(String script, String problem) throws IOException {
        var agent = agent(script);
        assertThatThrownBy(agent::metadata)
                .isInstanceOf(FenceAgentException.class)
                .hasMessageContaining(problem);
    }
}
