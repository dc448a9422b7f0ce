package org.quorate.ha.ocf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;

/** The real agents, of which {@code heartbeat:Dummy} keeps a file. */
@Tag("system")
class DebianAgentsTest {
    private static final Path ROOT = Path.of("/usr/lib/ocf");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @BeforeAll
    static void areInstalled() {
        boolean installed = Files.exists(ROOT.resolve("resource.d/heartbeat/Dummy"));
        if (!installed) {
            System.err.println("SKIPPED: the test of a real resource agent needs the package resource-agents");
        }
        assumeTrue(installed, "the package resource-agents is not installed");
    }

    @Test
    void aServiceIsStartedAndStopped() throws Exception {
        var runtime = new OcfRuntime(new Agents(ROOT, folder));
        var state = folder.resolve("state");
        var dummy = new Resource("try", Map.of("agent", "heartbeat:Dummy", "OCF_RESKEY_state", state.toString()));
        assertThat(runtime.start(dummy, TIMEOUT)).isEqualTo(new Running());
        assertThat(state).exists();
        assertThat(runtime.monitor(dummy, TIMEOUT)).isEqualTo(new Running());
        assertThat(runtime.stop(dummy, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(runtime.monitor(dummy, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(runtime.stop(dummy, TIMEOUT)).as("it is stopped").isEqualTo(new Stopped());
    }

    @Test
    void aGroupOfDummiesIsCheckedAndRepaired() throws Exception {
        var runtime = new GroupRuntime(new Agents(ROOT, folder));
        var first = folder.resolve("a");
        var second = folder.resolve("b");
        var options =
                new HashMap<>(Map.of("members", "a,b", "a-agent", "heartbeat:Dummy", "b-agent", "heartbeat:Dummy"));
        options.putAll(Map.of("a-state", first.toString(), "b-state", second.toString()));
        var group = new Resource("g", Map.copyOf(options));
        assertThat(runtime.timeout(group, Operation.STOP)).contains(Duration.ofSeconds(40));
        assertThat(runtime.start(group, TIMEOUT)).isEqualTo(new Running());
        Files.delete(second);
        assertThat(runtime.monitor(group, TIMEOUT, TIMEOUT)).asString().contains("member b: ");
        assertThat(runtime.start(group, TIMEOUT)).isEqualTo(new Running());
        assertThat(second).exists();
        assertThat(runtime.stop(group, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(first).doesNotExist();
        options.put("b-fakke", "1");
        assertThat(runtime.inspect(new Resource("g", options)))
                .singleElement()
                .asString()
                .contains("did you mean b-fake?");
    }

    @Test
    void statefulIsPromotedAndDemotedWithoutPacemaker() throws Exception {
        var runtime = new PromotableRuntime(new Agents(ROOT, folder), folder, "n1");
        var state = folder.resolve("state");
        var db = new Resource("db", Map.of("agent", "heartbeat:Stateful", "OCF_RESKEY_state", state.toString()));
        assertThat(runtime.inspect(db)).isEmpty();
        assertThat(runtime.start(db, TIMEOUT)).isEqualTo(new Running());
        assertThat(state).hasContent("master");
        assertThat(folder.resolve("db/attributes/promotion-score")).hasContent("10");
        assertThat(runtime.stop(db, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(state).hasContent("slave");
    }

    /** Agents in other languages than the shell's may lack their libraries. */
    @Test
    void everyShellAgentHasUsableMetadata() throws Exception {
        var cache = new MetadataCache();
        try (var programs = Files.list(ROOT.resolve("resource.d/heartbeat"))) {
            for (var program : programs.filter(Files::isExecutable).sorted().toList()) {
                var agent = new OcfAgent(ROOT, "heartbeat", program.toFile().getName());
                var metadata = cache.of(agent, Deadline.after(TIMEOUT));
                System.out.println(agent.name() + " "
                        + metadata.map(known -> known.timeouts().toString()).orElse("unusable"));
                if (Files.readString(program, ISO_8859_1).lines().limit(1).anyMatch(line -> line.endsWith("sh"))) {
                    assertThat(metadata)
                            .as(agent.name())
                            .hasValueSatisfying(
                                    known -> assertThat(known.timeouts()).containsKeys("start", "stop"));
                }
            }
        }
    }
}
