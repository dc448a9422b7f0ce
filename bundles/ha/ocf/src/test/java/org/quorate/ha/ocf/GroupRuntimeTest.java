package org.quorate.ha.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.ha.ocf.ScriptedAgent.NAME;
import static org.quorate.ha.ocf.ScriptedAgent.TIMEOUT;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.OptionProblem;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;

class GroupRuntimeTest {
    private static final Resource GROUP =
            new Resource("g", Map.of("members", "a,b,c", "a-agent", NAME, "b-agent", NAME, "c-agent", NAME));

    @TempDir
    Path root;

    private ScriptedAgent agent;
    private GroupRuntime runtime;

    @BeforeEach
    void install() throws IOException {
        agent = new ScriptedAgent(root);
        runtime = new GroupRuntime(agent.install());
    }

    @Test
    void membersStartInOrderAndStopInReverse() throws Exception {
        assertThat(runtime.start(GROUP, TIMEOUT)).isEqualTo(new Running());
        assertThat(runtime.start(GROUP, TIMEOUT)).isEqualTo(new Running());
        assertThat(runtime.stop(GROUP, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(agent.calls())
                .containsExactly("start g.a", "start g.b", "start g.c", "stop g.c", "stop g.b", "stop g.a");
        assertThat(runtime.timeout(GROUP, Operation.STOP)).contains(Duration.ofSeconds(60));
    }

    @Test
    void aFailedMemberIsRecoveredWithThoseAfterIt() throws Exception {
        runtime.start(GROUP, TIMEOUT);
        agent.calls();
        agent.write("g.b", "1");
        assertThat(runtime.monitor(GROUP, TIMEOUT, TIMEOUT))
                .isEqualTo(new Failed("member b: exit status 1", Remedy.HERE));
        assertThat(runtime.states(GROUP))
                .containsEntry("a", MemberState.STARTED)
                .containsEntry("b", MemberState.FAILED);
        assertThat(runtime.start(GROUP, TIMEOUT)).isEqualTo(new Running());
        assertThat(agent.calls()).containsExactly("stop g.c", "stop g.b", "start g.b", "start g.c");
    }

    @Test
    void aFailedStartEndsTheSequenceAndAProbeFindsTheRest() throws Exception {
        agent.write("g.b.start", "5");
        assertThat(runtime.start(GROUP, TIMEOUT)).isEqualTo(new Failed("member b: told to", Remedy.ELSEWHERE));
        assertThat(agent.calls()).containsExactly("start g.a", "start g.b");
        assertThat(runtime.monitor(GROUP, TIMEOUT)).isEqualTo(new Running());
    }

    @Test
    void aMemberThatRanAndCannotStopKeepsTheEarlierOnes() throws Exception {
        runtime.start(GROUP, TIMEOUT);
        agent.write("g.b.stop", "5");
        agent.write("g.b.monitor", "5");
        assertThat(runtime.stop(GROUP, TIMEOUT)).isEqualTo(new Failed("member b: told to", Remedy.HERE));
        assertThat(root.resolve("g.a")).exists();
    }

    @Test
    void aMemberThatIsNotInstalledDoesNotPreventAStop() throws Exception {
        for (var action : List.of("monitor", "start", "stop")) {
            agent.write("g.c." + action, "5");
        }
        assertThat(runtime.monitor(GROUP, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(runtime.start(GROUP, TIMEOUT)).isInstanceOf(Failed.class);
        assertThat(runtime.stop(GROUP, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(root.resolve("g.a")).doesNotExist();
    }

    @Test
    void anInvalidGroupStartsNothing() throws Exception {
        var invalid = new Resource("g", Map.of("members", "a,b", "a-agent", NAME, "x-device", "1"));
        assertThat(runtime.start(invalid, TIMEOUT))
                .asString()
                .contains("'x-device' belongs to no member", "b-agent must be", "NOWHERE");
        assertThat(agent.calls()).isEmpty();
        assertThat(runtime.validate(new Resource("g", Map.of("members", "a,a"))))
                .anyMatch(text -> text.startsWith("members must"));
        assertThat(runtime.inspect(GROUP)).hasSize(3).allMatch(OptionProblem::refuse);
    }
}
