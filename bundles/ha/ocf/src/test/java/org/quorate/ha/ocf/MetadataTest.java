package org.quorate.ha.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.ha.ocf.ScriptedAgent.NAME;
import static org.quorate.ha.ocf.ScriptedAgent.TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.OptionProblem;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer.Running;

class MetadataTest {
    @TempDir
    Path root;

    private ScriptedAgent agent;
    private OcfRuntime runtime;

    @BeforeEach
    void install() throws IOException {
        agent = new ScriptedAgent(root);
        runtime = new OcfRuntime(agent.install());
    }

    private static Resource with(String... pairs) {
        var options = new HashMap<>(Map.of("agent", NAME));
        for (int i = 0; i < pairs.length; i += 2) {
            options.put(pairs[i], pairs[i + 1]);
        }
        return new Resource("web", options);
    }

    @Test
    void theAgentRaisesTheTimeoutAndAnOptionOverridesIt() {
        assertThat(runtime.timeout(with(), Operation.START, TIMEOUT)).contains(Duration.ofMinutes(2));
        assertThat(runtime.timeout(with(), Operation.STOP, TIMEOUT)).contains(TIMEOUT);
        assertThat(runtime.timeout(with(), Operation.PROBE, TIMEOUT)).isEmpty();
        assertThat(runtime.timeout(with("op_start_timeout", "5"), Operation.START, TIMEOUT))
                .contains(Duration.ofSeconds(5));
        assertThat(root.resolve("metadata.calls")).content().hasLineCount(1);
    }

    @Test
    void aChangedAgentIsReadAgain() throws IOException {
        assertThat(runtime.inspect(with())).hasSize(1);
        agent.write("metadata", "<resource-agent><action name='start'/></resource-agent>");
        Files.setLastModifiedTime(root.resolve("resource.d/test/Role"), FileTime.fromMillis(0));
        assertThat(runtime.inspect(with())).isEmpty();
    }

    @Test
    void commandsRefuseOnlyMisspellingsAndInvalidValues() {
        assertThat(runtime.inspect(with("devcie", "a")))
                .containsExactly(new OptionProblem(
                        "devcie",
                        "'devcie' is not a parameter of test:Role; did you mean device? To pass it anyway, write OCF_RESKEY_devcie",
                        true));
        assertThat(runtime.inspect(with()))
                .containsExactly(new OptionProblem("", "test:Role requires the parameter 'device'; set device", false));
        assertThat(runtime.inspect(with("device", "a", "colour", "b")))
                .extracting(OptionProblem::refuse)
                .containsExactly(false);
        assertThat(runtime.inspect(with("device", "a", "op_stop_timeout", "soon", "op_start_timout", "5")))
                .extracting(OptionProblem::refuse)
                .containsExactly(true, true);
        assertThat(runtime.inspect(with("OCF_RESKEY_device", "a", "OCF_RESKEY_scor", "b", "trace_ra", "1")))
                .isEmpty();
    }

    @Test
    void swappedLettersInAShortNameAreAMisspelling() throws IOException {
        agent.write("metadata", "<resource-agent><parameter name='port'/><action name='start'/></resource-agent>");
        assertThat(runtime.inspect(with("prot", "80")))
                .singleElement()
                .matches(problem -> problem.refuse() && problem.message().contains("did you mean port?"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "usage: start|stop",
                "<resource-agent>",
                "<!DOCTYPE a [<!ENTITY e SYSTEM 'ROOT/entity'>]><a>&e;</a>"
            })
    void anAgentWithBrokenMetadataKeepsWorking(String xml) throws Exception {
        agent.write("entity", "<action name='start' timeout='1h'/>");
        agent.write("metadata", xml.replace("ROOT", root.toString()));
        assertThat(runtime.inspect(with("any", "thing"))).isEmpty();
        assertThat(runtime.timeout(with(), Operation.START, TIMEOUT)).isEmpty();
        assertThat(runtime.start(with(), TIMEOUT)).isEqualTo(new Running());
    }

    @Test
    void onlyARecurringMonitorHasAnIntervalAndADepth() throws Exception {
        var deep = with("op_monitor_depth", "10", "op_monitor_interval", "30s");
        runtime.monitor(deep, TIMEOUT, runtime.monitorInterval(deep).orElseThrow());
        assertThat(Files.readAllLines(root.resolve("web.environment")))
                .contains(
                        "OCF_RESKEY_CRM_meta_interval=30000", "OCF_RESKEY_CRM_meta_timeout=60000", "OCF_CHECK_LEVEL=10")
                .noneMatch(line -> line.contains("op_monitor"));
        runtime.monitor(deep, TIMEOUT);
        assertThat(Files.readAllLines(root.resolve("web.environment")))
                .contains("OCF_RESKEY_CRM_meta_interval=0", "OCF_CHECK_LEVEL=0");
    }
}
