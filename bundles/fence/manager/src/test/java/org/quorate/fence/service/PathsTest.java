package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FencePath.Look;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.FenceProof;

class PathsTest {
    private final TestNode node = new TestNode();
    private final TestNode.Agent pdu = node.agent("pdu");
    private final List<FenceProof> proofs = new ArrayList<>();
    private final Paths paths = new Paths(node.devices, node.names, () -> proofs, (_, _) -> {});

    private Look first() throws Exception {
        return paths.all().getFirst().look().orElseThrow();
    }

    /** Probes, then records an action at some seconds from the probe. */
    private Look after(FenceAction action, String device, int seconds) throws Exception {
        proofs.clear();
        paths.check(Set.of());
        var time = first().time().plusSeconds(seconds);
        proofs.add(new FenceProof(
                "n2", action, FenceEvidence.POWER, List.of(device), "n3", "root@pam", 1, time, Duration.ZERO));
        return first();
    }

    @Test
    void aDeviceIsProbedWhenItsAgentAppearsIsReplacedOrDisappears() throws Exception {
        node.write(FenceFile.PATH, "device a late\nconnect a node=n2 plug=2\ndevice b pdu\nconnect b node=n2 plug=3\n");
        var impatient = new Paths(
                new Devices(node.devices.file(), node.agents, Duration.ofSeconds(2), _ -> false),
                node.names,
                List::of,
                (_, _) -> {});
        Callable<String> problem = () -> {
            impatient.checkChangedAgents();
            impatient.checkIfDue(Long.MAX_VALUE);
            return impatient.all().getFirst().look().orElseThrow().problem();
        };
        assertThat(problem.call()).contains("agent late is not installed");

        var first = node.agent("late");
        assertThat(problem.call()).isEmpty();

        node.agents.remove(first);
        var second = node.agent("late");
        second.down = true;
        assertThat(problem.call()).contains("unreachable");

        node.agents.remove(second);
        assertThat(problem.call()).contains("agent late is not installed");
        assertThat(node.calls).containsOnlyOnce("pdu STATUS 3");
    }

    @Test
    void aConfirmationByAnOperatorHidesAnEarlierReportOfPower() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu\nconnect pdu node=n2 plug=2\n");
        pdu.power.put("2", true);
        paths.check(Set.of());
        var time = first().time().plusSeconds(1);
        proofs.add(new FenceProof(
                "n2", FenceAction.OFF, FenceEvidence.OPERATOR, List.of(), "n3", "root@pam", 1, time, Duration.ZERO));
        assertThat(paths.all().getFirst().look()).isEmpty();
    }

    @Test
    void aNodeThatWasOffIsProbedOnceWhenItRejoins() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu\nconnect pdu node=n2 plug=2\n");
        pdu.power.put("2", false);
        paths.checkIfDue(Long.MAX_VALUE);
        assertThat(first().power()).isEqualTo(Power.OFF);

        pdu.power.put("2", true);
        node.members.add("n2");
        paths.checkIfDue(Long.MAX_VALUE);
        paths.checkIfDue(Long.MAX_VALUE);
        assertThat(first().power()).isEqualTo(Power.ON);
        assertThat(node.calls).hasSize(2);
    }

    @Test
    void aConnectionToARemovedNodeIsAProblemWithoutAProbe() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu\nconnect pdu node=n4 plug=4\n");
        assertThat(first().problem()).startsWith("unknown node n4").contains("remove line 2 of ha/fence.cfg");
        assertThat(node.calls).isEmpty();
    }

    @Test
    void aLaterActionReplacesTheProbedPowerState() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu\nconnect pdu node=n2 plug=2 action=off\n");
        assertThat(after(FenceAction.OFF, "pdu", 1).power()).isEqualTo(Power.OFF);
        assertThat(after(FenceAction.OFF, "pdu", -1).power()).isEqualTo(Power.ON);
        assertThat(after(FenceAction.OFF, "other", 1).power()).isEqualTo(Power.ON);
        pdu.power.put("2", false);
        assertThat(after(FenceAction.ON, "pdu", 1).power()).isEqualTo(Power.ON);
        pdu.down = true;
        assertThat(after(FenceAction.OFF, "pdu", 1).problem()).contains("unreachable");
    }
}
