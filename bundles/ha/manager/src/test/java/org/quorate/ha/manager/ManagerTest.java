package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.Rules;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

class ManagerTest {
    private static final String WEB = "ocf:web";
    private static final long STAMP = 7;
    private static final Report RUNNING = new Report.Running(true);
    private static final Report STOPPED = new Report.Stopped();

    private final TreeMap<String, ResourceConfig> resources = new TreeMap<>();
    private final TreeMap<String, NodeView> nodes = new TreeMap<>();
    private final TreeMap<String, List<Claim>> claims = new TreeMap<>();
    private Plan plan = Plan.NONE;

    ManagerTest() {
        want(RequestedState.STARTED);
        List.of("n1", "n2", "n3").forEach(node -> says(node, STOPPED));
    }

    private void want(RequestedState state) {
        resources.put(WEB, new ResourceConfig("ocf", "web", state, 1, 1, true, Map.of()));
    }

    private void says(String node, Report report) {
        nodes.put(node, new NodeView(Presence.ONLINE, true, Map.of(WEB, report), Map.of(WEB, STAMP), ""));
    }

    private void is(String node, Presence presence) {
        nodes.put(node, new NodeView(presence, true, Map.of(), Map.of(), ""));
    }

    private void has(String node) {
        claims.put(WEB, List.of(new Claim(node, "boot", 1, Map.of())));
    }

    /** Of the service, after another look. */
    private Assignment next() {
        plan = Manager.plan(new World(STAMP, resources, Rules.NONE, nodes, claims), plan);
        return plan.of(WEB);
    }

    private void assertIs(ServiceState state, String node, String home, Set<String> tried, String problem) {
        assertThat(next().asked(0)).isEqualTo(new Assignment(state, node, home, tried, 0, problem));
    }

    private void runsOn(String node) {
        has(node);
        says(node, RUNNING);
        plan = new Plan(
                new TreeMap<>(Map.of(WEB, new Assignment(ServiceState.STARTED, node, "", Set.of(), 0, ""))), Set.of());
        assertThat(next().state()).isEqualTo(ServiceState.STARTED);
    }

    @Test
    void nothingIsStartedBeforeAllHaveSaidWhetherItRunsThere() {
        is("n3", Presence.ONLINE);
        assertIs(ServiceState.RECOVERY, "", "", Set.of(), "n3 has not yet reported whether it runs the service");
        says("n3", STOPPED);
        assertIs(ServiceState.REQUEST_START, "n1", "", Set.of(), "");
    }

    @Test
    void whatSomebodyStartedByHandStaysWhereItIs() {
        says("n3", RUNNING);
        assertThat(next().node()).isEqualTo("n3");
    }

    @Test
    void aServiceGoesWhereTheFewestAre() {
        runsOn("n1");
        for (var name : List.of("a", "b", "c")) {
            resources.put("ocf:" + name, new ResourceConfig("ocf", name, RequestedState.STARTED, 1, 1, true, Map.of()));
        }
        nodes.replaceAll((_, node) -> {
            var reports = new TreeMap<>(node.reports());
            List.of("ocf:a", "ocf:b", "ocf:c").forEach(id -> reports.put(id, STOPPED));
            var answers = new TreeMap<String, Long>();
            reports.keySet().forEach(id -> answers.put(id, STAMP));
            return new NodeView(node.presence(), true, reports, answers, "");
        });
        next();
        assertThat(plan.services().values()).extracting(Assignment::node).containsExactly("n2", "n3", "n1", "n1");
    }

    @Test
    void itMovesFromANodeOutOfReachOnlyWhenThatIsFenced() {
        runsOn("n2");
        is("n2", Presence.MISSING);
        assertIs(ServiceState.FENCE, "n2", "", Set.of(), "");
        assertThat(next().state()).isEqualTo(ServiceState.FENCE);
        claims.clear();
        assertIs(ServiceState.REQUEST_START, "n1", "", Set.of(), "");
    }

    @Test
    void aServiceThatWasUnreadableWhenItsNodeFailedMovesOnlyAfterFencing() {
        runsOn("n2");
        resources.put(WEB, ResourceConfig.unreadable(WEB, Map.of(), "typo"));
        assertIs(ServiceState.IGNORED, "n2", "", Set.of(), "typo");
        is("n2", Presence.MISSING);
        assertIs(ServiceState.IGNORED, "n2", "", Set.of(), "typo");
        want(RequestedState.STARTED);
        assertIs(ServiceState.FENCE, "n2", "", Set.of(), "");
        claims.clear();
        assertIs(ServiceState.REQUEST_START, "n1", "", Set.of(), "");
    }

    @Test
    void aServiceStaysWhereItRunsWhenItsSectionIsCorrected() {
        runsOn("n2");
        resources.put(WEB, ResourceConfig.unreadable(WEB, Map.of(), "typo"));
        assertIs(ServiceState.IGNORED, "n2", "", Set.of(), "typo");
        want(RequestedState.STARTED);
        assertIs(ServiceState.STARTED, "n2", "", Set.of(), "");
    }

    @Test
    void whoIsBackInTimeGoesOn() {
        runsOn("n2");
        is("n2", Presence.MISSING);
        next();
        says("n2", RUNNING);
        assertIs(ServiceState.STARTED, "n2", "", Set.of(), "");
    }

    @Test
    void aNodeThatRestartsKeepsItsServices() {
        runsOn("n2");
        is("n2", Presence.RESTARTING);
        assertIs(ServiceState.FREEZE, "n2", "", Set.of(), "");
    }

    @Test
    void whatDoesNotStartIsTriedElsewhereAndThenGivenUpUntilSomebodySaysSo() {
        next();
        has("n1");
        says("n1", new Report.NotStarted("no port", Remedy.HERE));
        assertIs(ServiceState.RELOCATE, "n2", "", Set.of("n1"), "n1 cannot start it: no port");
        says("n1", STOPPED);
        has("n2");
        says("n2", new Report.NotStarted("no port", Remedy.HERE));
        var error = new Assignment(ServiceState.ERROR, "", "", Set.of("n1", "n2"), 0, "n2 cannot start it: no port");
        assertThat(next()).isEqualTo(error);
        claims.clear();
        says("n2", STOPPED);
        assertThat(next()).isEqualTo(error);
        want(RequestedState.DISABLED);
        next();
        want(RequestedState.STARTED);
        assertIs(ServiceState.REQUEST_START, "n1", "", Set.of(), "");
    }

    @Test
    void whatCanRunNowhereIsNotTriedElsewhere() {
        next();
        says("n1", new Report.NotStarted("bad option", Remedy.NOWHERE));
        assertThat(next().state()).isEqualTo(ServiceState.ERROR);
    }

    @Test
    void whatIsNotConfiguredAnyMoreIsStopped() {
        runsOn("n2");
        resources.clear();
        assertThat(next().state()).isEqualTo(ServiceState.REQUEST_STOP);
        claims.clear();
        next();
        assertThat(plan.services()).isEmpty();
    }

    @Test
    void thatItCannotBeStoppedIsTold() {
        runsOn("n2");
        want(RequestedState.STOPPED);
        says("n2", new Report.Unclear("it hangs"));
        assertThat(next().problem()).isEqualTo("n2 cannot stop it and will retry: it hangs");
    }

    @Test
    void aStopThatKeepsFailingLeadsToErrorUntilTheServiceIsDisabled() {
        runsOn("n2");
        says("n2", new Report.NotStopped("it hangs", 1));
        assertIs(ServiceState.REQUEST_START, "n2", "", Set.of(), "n2 cannot stop it and will retry: it hangs");
        says("n2", new Report.NotStopped("it hangs", Report.NotStopped.MAX_ATTEMPTS));
        assertThat(next().state()).isEqualTo(ServiceState.ERROR);
        assertThat(next().problem()).startsWith("n2 cannot stop it: it hangs").contains("quorate fence reboot -f n2");
        want(RequestedState.DISABLED);
        assertThat(next().state()).isEqualTo(ServiceState.ERROR);
        says("n2", STOPPED);
        claims.clear();
        assertThat(next().state()).isEqualTo(ServiceState.STOPPED);
    }

    @Test
    void fencingTheNodeRecoversAServiceThatCouldNotBeStopped() {
        runsOn("n2");
        says("n2", new Report.NotStopped("it hangs", Report.NotStopped.MAX_ATTEMPTS));
        next();
        is("n2", Presence.MISSING);
        assertThat(next().state()).isEqualTo(ServiceState.FENCE);
        claims.clear();
        assertIs(ServiceState.REQUEST_START, "n1", "", Set.of(), "");
    }

    @Test
    void anAbsentNodeThatRanAServiceWithoutAClaimIsFencedFirst() {
        nodes.put("n3", new NodeView(Presence.MISSING, false, Map.of(WEB, RUNNING), Map.of(), ""));
        assertIs(ServiceState.FENCE, "n3", "", Set.of(), "");
    }

    @Test
    void whatANodeRunsThatIsNotOfTheClusterAnyMoreNeedsAWord() {
        runsOn("n2");
        nodes.remove("n2");
        assertThat(next().problem())
                .isEqualTo("n2 is no longer a cluster member; if it is powered off, remove its directory nodes/n2");
    }

    @Test
    void whoIsInMaintenanceGetsItsServicesBackAfterwards() {
        runsOn("n2");
        plan = new Request.Maintenance("n2", true).in(plan);
        assertIs(ServiceState.RELOCATE, "n1", "n2", Set.of(), "");
        says("n2", STOPPED);
        has("n1");
        says("n1", RUNNING);
        assertIs(ServiceState.STARTED, "n1", "n2", Set.of(), "");
        plan = new Request.Maintenance("n2", false).in(plan);
        assertIs(ServiceState.RELOCATE, "n2", "", Set.of(), "");
    }

    @Test
    void whatCanGoNowhereElseStays() {
        runsOn("n2");
        is("n1", Presence.MISSING);
        is("n3", Presence.MISSING);
        plan = new Request.Maintenance("n2", true).in(plan);
        assertIs(ServiceState.STARTED, "n2", "n2", Set.of(), "no other node may run it");
    }

    @Test
    void aServiceGoesWhereSomebodyWantsIt() {
        runsOn("n2");
        plan = new Request.Relocate(WEB, "n3").in(plan);
        assertIs(ServiceState.RELOCATE, "n3", "", Set.of(), "");
        assertThat(next().node()).isEqualTo("n3");
    }
}
