package org.quorate.ha.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.ha.ocf.ScriptedAgent.NAME;
import static org.quorate.ha.ocf.ScriptedAgent.TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaService;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.ocf.InstanceKeeper.Goal;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;

class PromotableRuntimeTest {
    private static final Resource DB = new Resource("db", Map.of("agent", NAME, "score", "5"));

    @TempDir
    Path root;

    private ScriptedAgent agent;
    private PromotableRuntime runtime;

    @BeforeEach
    void install() throws IOException {
        agent = new ScriptedAgent(root);
        runtime = new PromotableRuntime(agent.install(), root.resolve("state"), "n1");
    }

    private void keep(Goal goal, Map<String, String> options) throws InterruptedException {
        new InstanceKeeper(runtime).work("db", goal, options);
    }

    @Test
    void theServiceIsThePromotedRole() throws Exception {
        keep(Goal.RUN, DB.options());
        assertThat(runtime.monitor(DB, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(runtime.start(DB, TIMEOUT)).isEqualTo(new Running());
        keep(Goal.RUN, Map.of("agent", NAME));
        keep(Goal.STOP, DB.options());
        assertThat(runtime.monitor(DB, TIMEOUT, TIMEOUT)).isEqualTo(new Running());
        assertThat(runtime.stop(DB, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(agent.calls()).containsExactly("start db", "promote db", "demote db");
        assertThat(runtime.instance("db").state()).isEqualTo(MemberState.UNPROMOTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void anInstanceThatStaysPromotedIsStopped(String demoteStatus) throws Exception {
        runtime.start(DB, TIMEOUT);
        agent.write("db.demote", demoteStatus);
        agent.write("db.stop", "1");
        assertThat(runtime.stop(DB, TIMEOUT)).isEqualTo(new Failed("stop: told to", Remedy.HERE));
        Files.delete(root.resolve("db.stop"));
        assertThat(runtime.stop(DB, TIMEOUT)).isEqualTo(new Stopped());
        assertThat(root.resolve("db")).doesNotExist();
    }

    @Test
    void aNegativeScoreOrAnUnlistedNodePreventsThePromotion() throws Exception {
        assertThat(runtime.start(new Resource("db", Map.of("agent", NAME, "score", "-INFINITY")), TIMEOUT))
                .asString()
                .contains("its score is -INFINITY", "ELSEWHERE");
        assertThat(runtime.start(new Resource("db", Map.of("agent", NAME, "instance_nodes", "n2,n3")), TIMEOUT))
                .isEqualTo(new Failed("n1 is not in instance_nodes", Remedy.ELSEWHERE));
        assertThat(agent.calls()).containsExactly("start db");
    }

    @Test
    void aFailedOrChangedInstanceIsRestarted() throws Exception {
        keep(Goal.RUN, DB.options());
        agent.write("db", "1");
        keep(Goal.RUN, DB.options());
        keep(Goal.RUN, Map.of("agent", NAME));
        assertThat(agent.calls())
                .containsExactly("start db", "demote db", "stop db", "start db", "stop db", "start db");
    }

    @Test
    void aLaterProcessStopsTheInstanceOfARemovedService() throws Exception {
        keep(Goal.RUN, DB.options());
        install();
        assertThat(runtime.started()).containsExactly("db");
        keep(Goal.STOP, Map.of());
        assertThat(root.resolve("db")).doesNotExist();
        assertThat(runtime.started()).isEmpty();
    }

    @Test
    void aHalfWrittenFileStopsNothing() throws Exception {
        keep(Goal.RUN, DB.options());
        var keeper = new InstanceKeeper(runtime);
        assertThat(keeper.pursue("db", Goal.RUN, Map.of())).isEmpty();
        assertThat(keeper.pursue("db", Goal.RUN, DB.options())).isEmpty();
        assertThat(keeper.pursue("db", Goal.STOP, Map.of())).isEmpty();
        assertThat(agent.calls()).containsExactly("start db");
        keeper.pursue("db", Goal.STOP, Map.of()).orElseThrow().join();
        assertThat(agent.calls()).containsExactly("stop db");
    }

    @Test
    void aServiceThatHaHasNotReadYetIsNotTakenForDisabled() {
        var service = new HaService("ocf-promotable:db", ServiceState.STARTED, "n1", RequestedState.DISABLED, "");
        assertThat(MemberService.isUnread(service, Map.of(service.id(), DB.options())))
                .isTrue();
        assertThat(MemberService.isUnread(service, Map.of(service.id(), Map.of("state", "disabled"))))
                .isFalse();
        assertThat(MemberService.isUnread(service, Map.of())).isFalse();
    }

    @Test
    void aNodeWithoutQuorumDemotes() throws Exception {
        var service = new HaService("ocf-promotable:db", ServiceState.STARTED, "n1", RequestedState.STARTED, "");
        var ignored = new HaService(service.id(), ServiceState.IGNORED, "n1", RequestedState.STARTED, "");
        assertThat(InstanceKeeper.goal(service, true, Optional.empty())).isEqualTo(Goal.RUN);
        assertThat(InstanceKeeper.goal(service, false, Optional.empty())).isEqualTo(Goal.STOP);
        assertThat(InstanceKeeper.goal(service, true, Optional.of(Duration.ZERO)))
                .isEqualTo(Goal.LEAVE);
        assertThat(InstanceKeeper.goal(ignored, true, Optional.of(TIMEOUT))).isEqualTo(Goal.LEAVE);
        runtime.start(DB, TIMEOUT);
        keep(InstanceKeeper.goal(service, true, Optional.of(InstanceKeeper.QUORUM_GRACE)), DB.options());
        assertThat(runtime.monitor(DB, TIMEOUT, TIMEOUT))
                .isEqualTo(new Failed("the instance is no longer promoted", Remedy.HERE));
    }
}
