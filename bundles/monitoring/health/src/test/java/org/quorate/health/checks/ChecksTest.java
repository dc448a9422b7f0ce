package org.quorate.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FencePath;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.ring.LinkMatrix.Telling;
import org.quorate.ring.RingId;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeStatus;

class ChecksTest {
    private static List<String> lines(List<Finding> findings) {
        return findings.stream()
                .map(finding ->
                        finding.severity() + (finding.clusterWide() ? " cluster " : " node ") + finding.message())
                .toList();
    }

    /** Three nodes with two links; "12" means that on link 1, packets from n1 to n2 are lost. */
    private static List<String> links(String... lost) {
        var cuts = Set.of(lost);
        var rows = new ArrayList<Row>();
        for (int node = 1; node <= 3; node++) {
            var cells = new ArrayList<Cell>();
            for (int peer = 1; peer <= 3; peer++) {
                if (peer != node) {
                    boolean receives = !cuts.contains("" + peer + node);
                    cells.add(new Cell(peer, 0, true, true, true, true, 1500, 1, 1, 0));
                    cells.add(new Cell(
                            peer,
                            1,
                            receives && !cuts.contains("" + node + peer),
                            true,
                            false,
                            receives,
                            1500,
                            1,
                            1,
                            0));
                }
            }
            rows.add(new Row(node, "n" + node, Telling.TELLS, cells));
        }
        return lines(LinkCheck.findings(rows, Map.of()));
    }

    @Test
    void linkFailuresAreSummarizedByTheirCause() {
        assertThat(links()).isEmpty();
        assertThat(links("12", "21")).containsExactly("WARNING cluster link 1 is down between n1 and n2");
        assertThat(links("13", "31", "23", "32"))
                .containsExactly("WARNING cluster link 1 is down between n3 and all other members");
        assertThat(links("12", "21", "13", "31", "23", "32"))
                .containsExactly("WARNING cluster link 1 is down between all members");
        assertThat(links("31"))
                .containsExactly("WARNING cluster link 1 works in one direction only: packets are lost from n3 to n1");
    }

    @Test
    void aLinkToAnOfflineNodeIsNoFinding() {
        var rows = List.of(
                new Row(1, "n1", Telling.TELLS, List.of(new Cell(2, 0, false, true, false, false, 0, 0, 0, 1))),
                new Row(2, "n2", Telling.ABSENT, List.of()));
        assertThat(lines(LinkCheck.findings(rows, Map.of())))
                .singleElement()
                .asString()
                .startsWith("INFO cluster the cluster has only one link");
    }

    private static List<Finding> quorum(
            boolean quorate, int tolerated, List<String> fatal, List<String> blocked, String deviceFlags) {
        return quorum(quorate, tolerated, fatal, blocked, deviceFlags, Optional.empty());
    }

    private static List<Finding> quorum(
            boolean quorate,
            int tolerated,
            List<String> fatal,
            List<String> blocked,
            String deviceFlags,
            Optional<DeviceState> described) {
        var device = Optional.of(deviceFlags)
                .filter(flags -> !flags.isEmpty())
                .map(flags -> new QuorumStatus.Device(1, true, Map.of(1, flags)));
        var sources = List.of(
                new QuorumExplanation.Source(1, "n1", 1, true, Optional.empty()),
                new QuorumExplanation.Source(2, "n2", 1, true, Optional.empty()));
        return QuorumCheck.findings(
                new QuorumStatus(
                        "corosync_votequorum", 1, RingId.NONE, quorate, 2, 2, 2, 2, Set.of(), List.of(), device),
                new QuorumExplanation(
                        quorate,
                        "reason",
                        2,
                        2,
                        2,
                        sources,
                        tolerated,
                        fatal,
                        blocked,
                        List.of(),
                        Optional.empty(),
                        Optional.empty()),
                described);
    }

    @Test
    void aQuorumDiskIsReportedWithItsOwnReasonAndRemedy() {
        var disk = new DeviceState(
                "disk", "quorum disk", "/dev/sdb", false, false, "it cannot be read", List.of("check the path"));
        assertThat(quorum(true, 1, List.of(), List.of(), "NA,NV,NMW", Optional.of(disk)))
                .containsExactly(Finding.ofNode(
                        Severity.WARNING, "the quorum disk casts no vote: it cannot be read", "check the path"));
    }

    @Test
    void expectedVotesThatARecoveryLeftBehindAreNamed() {
        var status = new QuorumStatus("corosync_votequorum", 1, RingId.NONE, true, 3, 4, 3, 3, Set.of(), List.of());
        var sources = List.of(
                new QuorumExplanation.Source(1, "n1", 2, true, Optional.empty()),
                new QuorumExplanation.Source(2, "n2", 1, true, Optional.empty()));
        var explanation = new QuorumExplanation(
                true, "", 3, 3, 4, sources, 0, List.of("n1"), List.of(), List.of(), Optional.empty(), Optional.empty());
        assertThat(QuorumCheck.findings(status, explanation, Optional.empty()))
                .extracting(Finding::remedy)
                .containsExactly("more votes are expected than exist; run 'pvecm expected 3'");
    }

    @Test
    void quorumAndQDevice() {
        assertThat(quorum(true, 1, List.of(), List.of(), "A,V,NMW")).isEmpty();
        assertThat(lines(quorum(true, 1, List.of(), List.of(), "NA,NV,NMW")))
                .singleElement()
                .asString()
                .startsWith("WARNING node the QDevice casts no vote");
        assertThat(lines(quorum(false, 0, List.of(), List.of("writes"), "")))
                .containsExactly("CRITICAL node no quorum: reason");
        assertThat(lines(quorum(true, 0, List.of(), List.of("writes"), "")))
                .containsExactly("CRITICAL cluster too few members can store changes: reason");
        assertThat(quorum(true, 0, List.of("n1", "n2"), List.of(), ""))
                .containsExactly(Finding.ofCluster(
                        Severity.WARNING,
                        "the cluster tolerates no failure: writes stop if n1 or n2 fails",
                        "add a node, or a QDevice with 'pvecm qdevice setup'"));
    }

    private static List<Finding> fileSystem(String phase, long bytes, TreeProblem... problems) {
        return FileSystemCheck.findings(
                1, new TreeStatus(1, 1, bytes, 100, 1000, true, phase, List.of(1), ""), List.of(problems));
    }

    @Test
    void onlyThisNodesStoreMakesItUnready() {
        assertThat(fileSystem(
                        "synced", 799, new TreeProblem(2, "n2", TreeProblem.STORE_FAILED, "full; free space", true)))
                .isEmpty();
        assertThat(fileSystem("out", 0, new TreeProblem(1, "n1", TreeProblem.STORE_FAILED, "full; free space", true)))
                .containsExactly(Finding.ofNode(Severity.CRITICAL, "full", "free space"));
        assertThat(lines(fileSystem("joining", 0)))
                .containsExactly("CRITICAL node the cluster file system is not synchronized: joining");
        assertThat(lines(fileSystem(
                        "synced",
                        870,
                        new TreeProblem(1, "n1", TreeProblem.MERGE_CONFLICT, "merge 7 has 1 conflict; review", false),
                        new TreeProblem(3, "n3", TreeProblem.REPLICA_ABSENT, "not running", true))))
                .containsExactly(
                        "WARNING cluster merge 7 has 1 conflict",
                        "WARNING cluster n3: not running",
                        "WARNING cluster the cluster file system has reached 85% of max.bytes (1000)");
    }

    @Test
    void fenceDevicesOfOtherNodesMustHavePassedARecentTest() {
        var now = Instant.parse("2027-01-10T00:00:00Z");
        var paths = List.of(
                new FencePath("n1", 1, "own", "a", Optional.empty()),
                new FencePath("n2", 1, "good", "a", Optional.of(new FencePath.Look(now, FencePath.Power.ON, ""))),
                new FencePath("n2", 2, "new", "a", Optional.empty()),
                new FencePath(
                        "n2",
                        3,
                        "bad",
                        "a",
                        Optional.of(new FencePath.Look(now, FencePath.Power.UNKNOWN, "wrong password"))),
                new FencePath(
                        "n2",
                        4,
                        "old",
                        "a",
                        Optional.of(new FencePath.Look(now.minus(Duration.ofDays(8)), FencePath.Power.ON, ""))));
        assertThat(lines(FenceCheck.findings("n1", paths, now)))
                .containsExactly(
                        "WARNING node fence device new for n2 has not been tested",
                        "WARNING node fence device bad for n2 failed its test: wrong password",
                        "WARNING node fence device old for n2 has not been tested for 7 days");
    }

    @Test
    void haServicesInErrorAndWithoutFencing() {
        var nodes = List.of(
                new HaNode("n1", HaNode.State.ONLINE, HaNode.Fencing.NONE),
                new HaNode("n2", HaNode.State.ONLINE, HaNode.Fencing.WATCHDOG));
        var safe = new HaService("ocf:a", ServiceState.STARTED, "n2", RequestedState.STARTED, "");
        assertThat(HaCheck.findings(new HaStatus("n1", nodes, List.of(safe), "")))
                .isEmpty();
        var services = List.of(
                new HaService("ocf:b", ServiceState.STARTED, "n1", RequestedState.STARTED, ""),
                new HaService("ocf:c", ServiceState.ERROR, "n2", RequestedState.STARTED, "cannot start"));
        assertThat(lines(HaCheck.findings(new HaStatus("n1", nodes, services, ""))))
                .containsExactly(
                        "CRITICAL cluster service ocf:c is in the state error: cannot start",
                        "WARNING cluster n1 cannot be fenced, so the services there are not recovered after a failure");
    }

    @Test
    void aGuestThatWaitsForItsDisksGetsARemedyForStorage() {
        var problem = "there is no node that may run it; n1: scsi0 (own:a) is neither on shared storage nor replicated";
        var guest = new HaService("vm:101", ServiceState.RECOVERY, "n2", RequestedState.STARTED, problem);
        assertThat(HaCheck.findings(new HaStatus("n1", List.of(), List.of(guest), ""))
                        .getFirst()
                        .remedy())
                .contains("start n2", "shared storage", "pvesr")
                .doesNotContain("rules");
    }

    @Test
    void aServiceThatWaitsForStartupFencingGetsTheCommandThatConfirmsANode() {
        for (var state : List.of(ServiceState.RECOVERY, ServiceState.REQUEST_START)) {
            var service =
                    new HaService("ocf:a", state, "", RequestedState.STARTED, "waiting for startup fencing of n2, n3");
            assertThat(HaCheck.findings(new HaStatus("n1", List.of(), List.of(service), ""))
                            .getFirst()
                            .remedy())
                    .contains("'quorate fence ack n2' and 'quorate fence ack n3'")
                    .doesNotContain("maintenance");
        }
    }

    @Test
    void anErrorInAnHaFileIsReportedOnce() {
        var error = "ha/resources.cfg: line 2: ocf:a: duplicate key state";
        var reference = "ha/rules.cfg: line 3: node-affinity:b: n9 is not a node";
        var findings = HaCheck.findings(new HaStatus("n1", List.of(), List.of(), error + "; " + reference));
        assertThat(HaCheck.without(List.of(Finding.ofCluster(Severity.WARNING, error, "edit it")), findings))
                .extracting(Finding::message)
                .containsExactly(reference);
    }

    @Test
    void eachNodeWithoutItsWatchdogHasAFinding() {
        var n2 = "n2 takes no services, because its watchdog is unusable: /dev/watchdog is not a device";
        var n3 = "n3 takes no services, because its watchdog is unusable: it is busy";
        var findings = HaCheck.findings(new HaStatus("n1", List.of(), List.of(), n2 + "; load softdog; " + n3));
        assertThat(lines(findings)).containsExactly("WARNING cluster " + n2, "WARNING cluster " + n3);
        assertThat(findings.getFirst().remedy()).isEqualTo("load softdog");
    }

    @Test
    void mixedVersions() {
        assertThat(VersionCheck.findings(Map.of("n1", "0.2.0", "n2", "0.2.0"))).isEmpty();
        assertThat(lines(VersionCheck.findings(Map.of("n1", "0.2.0", "n2", "0.3.0", "n3", "0.2.0"))))
                .containsExactly("WARNING cluster the nodes run different versions: 0.2.0 on n1, n3; 0.3.0 on n2");
    }
}
