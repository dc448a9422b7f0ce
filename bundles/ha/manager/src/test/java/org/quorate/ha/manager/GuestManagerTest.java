package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.Rules;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.ha.manager.Order.Kind;
import org.quorate.ha.manager.Site.Standing;
import org.quorate.spi.ha.ResourceAnswer;

/** A guest runs on n2. */
class GuestManagerTest {
    private static final String VM = "vm:100";
    private static final LocalState RUNNING = LocalState.UNKNOWN.probed(new ResourceAnswer.Running(), 1);

    private final TreeMap<String, NodeView> nodes = new TreeMap<>();
    private final Map<String, Site.Outcome> outcomes = new HashMap<>();
    private final Map<String, String> obstacles = new HashMap<>();
    private final List<Claim> claims = List.of(new Claim("n2", "boot", 1, Map.of()));
    private RequestedState requested = RequestedState.STARTED;
    private Standing standing = Standing.HELD;
    private List<String> recoveryOrder = List.of();
    private Plan plan = Plan.NONE;
    private long stamp;

    @BeforeEach
    void adopt() {
        report("n1", new Report.Stopped());
        report("n2", new Report.Running(false));
        report("n3", new Report.Stopped());
        assertNext(ServiceState.STARTED, "n2", Kind.STAY);
    }

    private void report(String node, Report report) {
        nodes.put(node, new NodeView(Presence.ONLINE, true, Map.of(VM, report), Map.of(), ""));
    }

    private Site site() {
        return new Site("n2", standing, obstacles, outcomes, recoveryOrder, Map.of());
    }

    private Assignment assertNext(ServiceState state, String node, Kind kind) {
        var resources = Map.of(VM, new ResourceConfig("vm", "100", requested, 1, 1, true, Map.of()));
        var sites = new Sites(Map.of(VM, site()), Set.of());
        plan = Manager.plan(new World(++stamp, resources, Rules.NONE, nodes, Map.of(VM, claims), "", sites), plan);
        var next = plan.of(VM);
        assertThat(List.of(next.state(), next.node(), next.order().kind())).containsExactly(state, node, kind);
        return next;
    }

    private void fail(String node, String problem) {
        outcomes.put(node, new Site.Outcome(plan.of(VM).order().id(), problem));
    }

    private void fence() {
        nodes.put("n2", NodeView.silent(Presence.MISSING, ""));
        assertNext(ServiceState.FENCE, "n2", Kind.STAY);
        standing = Standing.VACATED;
    }

    @Test
    void aFailedMoveIsRepeatedOnlyAfterTheGuestHasRunWell() {
        plan = new Request.Maintenance("n2", true).in(plan);
        assertNext(ServiceState.RELOCATE, "n1", Kind.MOVE);
        fail("n2", "no route");
        assertNext(ServiceState.STARTED, "n2", Kind.BACK_OFF);
        assertThat(assertNext(ServiceState.STARTED, "n2", Kind.BACK_OFF).problem())
                .isEqualTo("the move to n1 failed: no route");
        report("n2", new Report.Running(true));
        assertNext(ServiceState.RELOCATE, "n1", Kind.MOVE);
    }

    @Test
    void aGuestOnANodeWithoutItsWatchdogTriesEachOtherNodeOnce() {
        nodes.put("n2", new NodeView(Presence.ONLINE, true, Map.of(VM, new Report.Stopped()), Map.of(), "", "missing"));
        assertNext(ServiceState.RELOCATE, "n1", Kind.MOVE);
        fail("n2", "no route");
        assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE);
        fail("n2", "no route");
        assertNext(ServiceState.REQUEST_START, "n2", Kind.BACK_OFF);
        assertThat(assertNext(ServiceState.REQUEST_START, "n2", Kind.BACK_OFF).problem())
                .isEqualTo("the move to n3 failed: no route");
    }

    @Test
    void aStopDuringAMoveKeepsItsTimeout() {
        plan = new Request.Relocate(VM, "n3", true).in(plan);
        assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE);
        requested = RequestedState.STOPPED;
        plan = new Request.Stop(VM, 0).in(plan);
        assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE);
        fail("n2", "cancelled");
        assertThat(assertNext(ServiceState.REQUEST_STOP, "n2", Kind.BACK_OFF)
                        .order()
                        .stopSeconds())
                .isZero();
    }

    @Test
    void aSourceThatIsLostDuringAMoveIsFencedFirst() {
        plan = new Request.Relocate(VM, "n3", true).in(plan);
        assertThat(assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE).order().restart())
                .isFalse();
        fence();
        assertNext(ServiceState.RECOVERY, "n1", Kind.RECOVER);
    }

    @Test
    void aGuestWaitsForANodeThatReachesItsDisks() {
        fence();
        obstacles.putAll(Map.of("n1", "scsi0 is local", "n3", "scsi0 is local"));
        assertThat(assertNext(ServiceState.RECOVERY, "n2", Kind.STAY).problem()).endsWith("n1, n3: scsi0 is local");
        obstacles.remove("n3");
        assertNext(ServiceState.RECOVERY, "n3", Kind.RECOVER);
    }

    @Test
    void theNodeWithTheNewestCopyRecoversTheGuest() {
        recoveryOrder = List.of("n9", "n3", "n1");
        fence();
        assertNext(ServiceState.RECOVERY, "n3", Kind.RECOVER);
        fail("n3", "no copy");
        assertNext(ServiceState.RECOVERY, "n1", Kind.RECOVER);
    }

    @Test
    void aFailedRecoveryTriesEachNodeInTurn() {
        requested = RequestedState.STOPPED;
        fence();
        assertNext(ServiceState.RECOVERY, "n1", Kind.RECOVER);
        fail("n1", "no copy");
        assertThat(assertNext(ServiceState.RECOVERY, "n3", Kind.RECOVER).problem())
                .contains("on n1 failed: no copy");
        fail("n3", "no copy");
        assertNext(ServiceState.RECOVERY, "n1", Kind.RECOVER);
    }

    @Test
    void disarmingWaitsForAMove() {
        plan = new Request.Relocate(VM, "n3").in(plan);
        assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE);
        plan = new Request.Arming(Optional.of(DisarmMode.FREEZE)).in(plan);
        assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE);
        assertThat(plan.isDisarmed()).isFalse();
        fail("n2", "no route");
        assertNext(ServiceState.FREEZE, "n2", Kind.STAY);
        nodes.put("n2", NodeView.silent(Presence.MISSING, ""));
        assertNext(ServiceState.FREEZE, "n2", Kind.STAY);
        plan = new Request.Arming(Optional.empty()).in(plan);
        assertNext(ServiceState.FENCE, "n2", Kind.STAY);
    }

    @Test
    void aGuestWaitsOnANodeWithoutItsRuntime() {
        obstacles.put("n2", "no plugin for services of type 'vm'");
        report("n2", new Report.NotStarted("no plugin", ResourceAnswer.Remedy.ELSEWHERE)); // as release 0.1.0 reports
        assertThat(assertNext(ServiceState.FREEZE, "n2", Kind.STAY).problem()).contains("n2", "no plugin", "upgrade");
        obstacles.clear();
        report("n2", new Report.Running(false));
        assertNext(ServiceState.STARTED, "n2", Kind.STAY);
    }

    @Test
    void anOrderEndsWhenItsNodeLosesTheRuntime() {
        plan = new Request.Relocate(VM, "n3").in(plan);
        assertNext(ServiceState.RELOCATE, "n3", Kind.MOVE);
        obstacles.put("n2", "no plugin for services of type 'vm'");
        assertNext(ServiceState.FREEZE, "n2", Kind.STAY);
    }

    @Test
    void theTimeoutOfAStopAppliesOnce() {
        requested = RequestedState.STOPPED;
        plan = new Request.Stop(VM, 5).in(plan);
        assertThat(assertNext(ServiceState.REQUEST_STOP, "n2", Kind.STAY)
                        .order()
                        .stopSeconds())
                .isEqualTo(5);
        report("n2", new Report.Stopped());
        assertThat(assertNext(ServiceState.STOPPED, "n2", Kind.STAY).order().stopSeconds())
                .isNegative();
    }

    @Test
    void aMasterThatDoesNotKnowGuestsNeitherStopsNorDuplicatesOne() {
        var old = new Assignment(ServiceState.RELOCATE, "n1", "", Set.of(), 0, "");
        var stopped = LocalState.UNKNOWN.probed(new ResourceAnswer.Stopped(), 1);
        assertThat(GuestDuty.of(old, requested, site(), claims, new Place("n2", "boot"), RUNNING, false))
                .isEqualTo(GuestDuty.NONE);
        assertThat(GuestDuty.of(old, requested, site(), claims, new Place("n1", "boot"), stopped, false))
                .isEqualTo(GuestDuty.NONE);
    }
}
