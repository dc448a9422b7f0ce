package org.quorate.events.causes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.events.Event;
import org.quorate.events.fixture.Log;

class CausesTest {
    private final Log n1 = new Log("n1");
    private final Log n2 = new Log("n2").skip(Duration.ofHours(-5));

    private Map<String, String> causes() {
        return Causes.of(List.of(n1.events, n2.events));
    }

    private List<String> chain(Event last) {
        var causes = causes();
        return Stream.iterate(last.id(), id -> !id.isEmpty(), id -> causes.getOrDefault(id, ""))
                .toList()
                .reversed();
    }

    private void assertChain(Event... events) {
        assertThat(chain(events[events.length - 1]))
                .isEqualTo(Stream.of(events).map(Event::id).toList());
    }

    private Event linkDown(int remaining) {
        return n1.add("link.down", "peer", "n3", "remaining", remaining);
    }

    private static Event lose(Log log) {
        log.ring(8);
        return log.add("member.lost", "peer", "n3", "last_view", 4);
    }

    @Test
    void aFailoverIsOneChainAcrossNodesWhateverTheirClocks() {
        linkDown(1);
        var down = linkDown(0);
        var lost = lose(n1);
        var started = n1.add("fence.started", "target", "n3", "action", "reboot");
        var fenced = n1.add("fence.confirmed", "target", "n3", "evidence", "power", "proof", 70, "cause", started);
        var recovered = n1.add("ha.recovered", "service", "a", "from", "n3", "to", "n2", "proof", 70, "seq", 75);
        lose(n2);
        assertChain(down, lost, started, fenced, recovered, n2.add("service.started", "service", "a", "seq", 78));
    }

    @Test
    void aQuarantineCausesTheLossUnlessItFollowsFromIt() {
        assertChain(n1.add("member.quarantined", "peer", "n3", "symptom", "slow"), lose(n1));
        n2.add("member.quarantined", "peer", "n3", "symptom", "unstable");
        assertChain(lose(n2));
    }

    @Test
    void aLinkIsNoCauseWhileAnotherOneWorks() {
        linkDown(1);
        assertChain(lose(n1));
    }

    @Test
    void aLinkIsNoCauseAfterItHasRecovered() {
        linkDown(0);
        n1.add("link.up", "peer", "n3");
        assertChain(lose(n1));
    }

    @Test
    void aLinkIsNoCauseForAnotherPeer() {
        n1.add("link.down", "peer", "n2", "remaining", 0);
        assertChain(lose(n1));
    }

    @Test
    void aLinkIsNoCauseIfTheMemberWasRelayedSince() {
        linkDown(0);
        n1.skip(Duration.ofMinutes(30));
        assertChain(lose(n1));
    }

    @Test
    void aLossIsNoCauseOfFencingAfterTheNodeHasRejoinedOrTheRecordHasAGap() {
        for (var type : List.of("member.joined", "node.started", "events.dropped")) {
            lose(n1);
            n1.add(type, "peer", "n3");
            assertChain(n1.add("fence.started", "target", "n3", "action", "off"));
        }
    }

    @Test
    void aRecoveryNamesTheProofEvenIfAnotherNodeRecordedIt() {
        n1.add("fence.confirmed", "target", "n3", "evidence", "power", "proof", 10);
        var lost = lose(n2);
        var acknowledged = n2.add("fence.confirmed", "target", "n3", "evidence", "operator", "proof", 70);
        assertChain(lost, acknowledged, n1.add("ha.recovered", "from", "n3", "proof", 70));
        assertChain(n1.add("ha.recovered", "from", "n3", "proof", 99));
    }

    @Test
    void fencingAMemberCausesItsLossOnlyIfThePowerWasCut() {
        var started = n2.add("fence.started", "target", "n3", "action", "off", "member", true);
        var lost = lose(n1);
        assertChain(lost);
        n2.add("fence.confirmed", "target", "n3", "action", "off", "evidence", "power", "cause", started);
        assertChain(started, lost);
    }

    @Test
    void aMoveExplainsOnlyTheNextOperationOnEachOfItsNodes() {
        var earlier = n2.add("service.started", "service", "a", "seq", 20);
        var moved = n1.add("ha.moved", "service", "a", "from", "n1", "to", "n2", "seq", 20);
        assertChain(earlier);
        assertChain(n2.add("service.started", "service", "b", "seq", 21));
        assertChain(moved, n1.add("service.stopped", "service", "a", "seq", 22));
        assertChain(moved, n2.add("service.started", "service", "a", "seq", 25));
        assertChain(n2.add("service.started", "service", "a", "seq", 30));
    }

    @Test
    void aResetExplainsAnUncleanEndOnlyIfTheMachineRestartedAndWasNotSaved() {
        var quorum = n1.add("quorum.lost");
        var isolated = n1.add("watchdog.isolated");
        var reset = n1.add("watchdog.reset");
        assertChain(n1.add("node.crashed", "rebooted", false));
        assertChain(quorum, isolated, reset, n1.add("node.crashed", "rebooted", true));
        n1.add("watchdog.renewed");
        assertChain(n1.add("node.crashed", "rebooted", true));
    }

    @Test
    void aConfigurationIsMatchedByItsVersion() {
        var committed = n1.add("config.committed", "version", "5");
        n1.add("config.committed", "path", "user.cfg");
        assertChain(committed, n1.add("config.applied", "version", "5"));
        assertChain(n1.add("config.applied", "version", "6"));
    }
}
