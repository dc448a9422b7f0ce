package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.replicated.MemberSurvey.Report;
import org.quorate.config.replicated.SwapPlan.Facts;
import org.quorate.config.replicated.SwapPlan.Method;

class SwapPlanTest {
    private static ClusterConfig file(int version, String transport, String more) throws ConfigurationException {
        return ClusterConfig.parse("""
                totem {
                  version: 2
                  cluster_name: swap
                  config_version: %d
                  transport: %s
                  %s
                }
                nodelist {
                  node {
                    name: n1
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                  }
                }
                """.formatted(version, transport, more), "corosync.conf");
    }

    private static ClusterConfig file(int version, String transport) throws ConfigurationException {
        return file(version, transport, "");
    }

    private static Facts facts(ClusterConfig own, ClusterConfig other, Optional<ClusterConfig> shared) {
        return new Facts(own, shared, Map.of("n1", report(own), "n2", report(other)), List.of(), true);
    }

    private static Report report(ClusterConfig file) {
        return new Report(file.configVersion(), MemberSurvey.digest(file.document()), "");
    }

    private static void assertPlan(Facts facts, Method method, int version) throws Exception {
        var plan = SwapPlan.of("knet", false, facts);
        assertThat(plan.method()).isEqualTo(method);
        assertThat(plan.next().text()).contains("transport: knet", "config_version: " + version + "\n");
    }

    @Test
    void aSplitThatEarlierSwapsHaveLeftEndsWithTheTrial() throws Exception {
        assertPlan(facts(file(5, "udpu"), file(5, "udpu"), Optional.of(file(2, "udp"))), Method.TRIAL, 6);
    }

    @Test
    void nodesWithDifferentVersionsGetOneAboveAll() throws Exception {
        assertPlan(facts(file(2, "udpu"), file(4, "udpu"), Optional.of(file(2, "udpu"))), Method.WRITE, 5);
    }

    @Test
    void aReplicatedFileThatSelectsAnotherTransportThanAllNodesIsCorrected() throws Exception {
        assertPlan(facts(file(3, "knet"), file(3, "knet"), Optional.of(file(2, "udpu"))), Method.WRITE, 4);
    }

    @Test
    void aChangeThatIsUnderWayIsNotWrittenAgain() throws Exception {
        assertPlan(facts(file(3, "knet"), file(2, "udpu"), Optional.of(file(3, "knet"))), Method.WAIT, 3);
    }

    @Test
    void aMemberWithoutTrialsGetsTheFile() throws Exception {
        var own = file(2, "udpu");
        assertPlan(new Facts(own, Optional.of(own), Map.of("n1", report(own)), List.of(), false), Method.WRITE, 3);
    }

    @Test
    void filesThatCannotBeSharedAreChangedPerNode() throws Exception {
        assertPlan(facts(file(2, "udpu"), file(2, "udpu", "# n2"), Optional.empty()), Method.PER_NODE, 3);
    }

    @Test
    void anotherDifferenceIsNotOverwritten() throws Exception {
        var own = file(2, "udpu");
        assertThatThrownBy(
                        () -> SwapPlan.of("knet", true, facts(own, file(6, "udpu", "token: 4000"), Optional.of(own))))
                .hasMessageContainingAll("corosync.conf of n2;", "at least 7", "nothing was changed");
    }

    @Test
    void aMinorityCannotForceTheSwap() throws Exception {
        var own = file(2, "udpu");
        var facts = new Facts(own, Optional.of(own), Map.of("n1", report(own)), List.of("n2"), true);
        assertThatThrownBy(() -> SwapPlan.of("knet", true, facts))
                .hasMessageContainingAll("more than half", "start n2");
    }
}
