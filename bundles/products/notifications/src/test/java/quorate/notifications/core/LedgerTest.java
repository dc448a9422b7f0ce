package quorate.notifications.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.health.Severity.CRITICAL;
import static org.quorate.health.Severity.WARNING;

import com.google.gson.Gson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.access.UserConfig;
import org.quorate.events.Event;
import org.quorate.events.EventCursor;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.Timeline;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Finding;

class LedgerTest {
    private static final Policy POLICY = new Policy(15_000, 120_000, 3, 600_000);
    private static final Set<String> TARGETS = Set.of("mail");

    private final Ledger ledger = new Ledger();
    private final List<Timeline.Entry> history = new ArrayList<>();
    private final List<ClusterFinding> findings = new ArrayList<>();
    private final Set<String> offline = new HashSet<>();
    private long now;

    private static Occurrence what(String type, String key, String value) {
        return Occurrence.of(type, Severity.INFO, value).with(key, value);
    }

    private String record(Occurrence what, long time) {
        var instant = Instant.ofEpochMilli(time);
        var entry = new Timeline.Entry(instant, new Event("e" + history.size(), instant, 0, 0, "n1", what));
        ledger.receive(new Timeline(List.of(entry), history, List.of(), false), EventCursor.since(instant), now);
        history.add(entry);
        return entry.event().id();
    }

    private String record(Occurrence what) {
        return record(what, now);
    }

    private void find(String node, String message) {
        findings.add(new ClusterFinding("check", List.of(node), Finding.ofNode(WARNING, message, "fix it"), false));
    }

    private List<Notification> run(int seconds) {
        var due = new ArrayList<Notification>();
        for (int second = 0; second < seconds; second++) {
            now += 1000;
            ledger.observe(findings, offline, POLICY, now);
            due.addAll(ledger.takeDue(POLICY, now));
        }
        return due;
    }

    private void post(String title) {
        ledger.post(
                Notification.of(
                        title, now, title, "x".repeat(16_000), List.of(new Topic("fencing", Severity.ERROR, "", ""))),
                TARGETS,
                POLICY,
                now);
    }

    private List<Notification> deliver(int seconds, Function<Notification, Outcome> target) {
        var attempts = new ArrayList<Notification>();
        for (int second = 0; second < seconds; second++) {
            now += 1000;
            ledger.start(TARGETS, POLICY, now).forEach((name, message) -> {
                attempts.add(message);
                ledger.finished(name, target.apply(message), now);
            });
        }
        return attempts;
    }

    @Test
    void aFailedNodeIsOneMessageWithItsCausesAndFindings() {
        var lost = record(what("member.lost", "peer", "n3"));
        find("n3", "the node is offline");
        assertThat(run(60)).isEmpty();
        var fenced = record(what("fence.confirmed", "target", "n3").withCause(lost));
        assertThat(run(10)).isEmpty();
        var recovered = record(
                what("ha.recovered", "service", "vm:1").with("from", "n3").withCause(fenced));
        record(what("service.started", "service", "vm:1").withCause(recovered).withReason("a\nb"));
        record(what("service.started", "service", "vm:2"));

        assertThat(run(1000)).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("vm:1 runs on n1 again, after 70 s; n3 was fenced");
            assertThat(message.topics()).extracting(Topic::type).containsExactly("fencing", "failover", "health");
            assertThat(message.text()).isEqualTo("""
                    vm:1 runs on n1 again, after 70 s.
                    n3 was fenced automatically.

                    Chain of causes:
                    1970-01-01T00:00:00Z  member.lost on n1: n3
                    1970-01-01T00:01:00Z  -> fence.confirmed on n1: n3
                    1970-01-01T00:01:10Z    -> ha.recovered on n1: vm:1
                    1970-01-01T00:01:10Z      -> service.started on n1: vm:1 (a b)

                    New findings of 'quorate doctor':
                    WARNING check on n3: the node is offline
                      Remedy: fix it
                    """);
        });
    }

    private void recover(String service) {
        record(what("ha.recovered", "service", service)
                .with("from", "n3")
                .with("to", "n1")
                .with("duration_ms", 5000L));
    }

    private void findCritical(List<String> nodes, String message) {
        findings.add(new ClusterFinding("check", nodes, Finding.ofNode(CRITICAL, message, "fix it"), false));
    }

    @Test
    void theTitleNamesTheWorstOutcome() {
        List.of("vm:1", "vm:2", "vm:3").forEach(this::recover);
        run(3);
        record(what("service.started", "service", "vm:1"));
        run(4);
        record(what("service.started", "service", "vm:2"));
        record(what("service.started", "service", "vm:3"));
        assertThat(run(100))
                .extracting(Notification::title)
                .containsExactly("3 services run again, after 12 s; failover from n3");

        List.of("vm:1", "vm:2").forEach(this::recover);
        record(what("service.started", "service", "vm:1"));
        record(what("service.failed", "service", "vm:2").withReason("no disk"));
        record(what("service.stopped", "service", "vm:2"));
        assertThat(run(100)).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("vm:2 has failed on n1; failover from n3");
            assertThat(message.text())
                    .startsWith("vm:2 has failed on n1: no disk\nvm:1 runs on n1 again, after 5 s.\n");
        });
    }

    @Test
    void aSlowStartDelaysTheMessageAndAVerySlowOneGetsASecond() {
        recover("vm:1");
        assertThat(run(40)).isEmpty();
        record(what("service.started", "service", "vm:1"));
        assertThat(run(100))
                .extracting(Notification::title)
                .containsExactly("vm:1 runs on n1 again, after 45 s; failover from n3");

        recover("vm:1");
        assertThat(run(200))
                .extracting(Notification::title)
                .containsExactly("vm:1 is still starting on n1; failover from n3");
        record(what("service.started", "service", "vm:1"));
        assertThat(run(100))
                .extracting(Notification::title)
                .containsExactly("vm:1 runs on n1 again, after 3 min 25 s; failover from n3");
        record(what("service.started", "service", "vm:1"));
        assertThat(run(100)).isEmpty();
    }

    @Test
    void theTitleNamesTheWorstFinding() {
        find("n1", "the clock is off");
        findCritical(List.of("n2"), "the disk is full");
        assertThat(run(200)).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("check on n2: the disk is full (and 1 more)");
            assertThat(message.text()).startsWith("CRITICAL check on n2: the disk is full\n");
        });

        offline.add("n3");
        findCritical(List.of("n3"), "the node is offline");
        findCritical(List.of(), "service vm:1 waits until n3 is fenced");
        findCritical(List.of(), "service vm:2 is not running");
        recover("vm:1");
        record(what("service.started", "service", "vm:1"));
        assertThat(run(30)).singleElement().satisfies(message -> {
            assertThat(message.title())
                    .isEqualTo(
                            "check: service vm:2 is not running; vm:1 runs on n1 again, after 5 s; failover from n3");
            assertThat(message.text()).contains("the node is offline").doesNotContain("waits until");
        });
    }

    @Test
    void aFailureToFenceGivesTheRemedyUnlessFencingSucceeds() {
        record(what("fence.failed", "target", "n3").withReason("pdu: timeout").withActor(UserConfig.AUTOMATIC));
        assertThat(run(100).getFirst().text())
                .startsWith("n3 could not be fenced, so HA cannot recover its services: pdu: timeout\n")
                .contains("'quorate fence ack n3'")
                .doesNotContain("requested by");

        record(what("fence.failed", "target", "n2"));
        record(what("fence.confirmed", "target", "n2").withActor("ann@pve"));
        assertThat(run(100)).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("n2 was fenced");
            assertThat(message.text()).startsWith("n2 was fenced at the request of ann@pve.\n\n");
        });
    }

    @Test
    void anIncidentThatAnOlderLeaderHasStoredIsReported() {
        var stored = new Gson().fromJson("""
        {"incidents": {"open": {"node n3": {"firstEvent": "e", "headlines": ["n3 was fenced"], "services": [],
         "topics": [{"type": "fencing", "severity": "ERROR", "hostname": "n3", "job": ""}]}}}}""", Ledger.class);
        assertThat(stored.takeDue(POLICY, 60_000))
                .extracting(Notification::title)
                .containsExactly("n3 was fenced");
    }

    @Test
    void plannedActionsAreNotReported() {
        record(what("ha.moved", "service", "vm:1").with("from", "n1"));
        record(what("fence.confirmed", "target", "n3").with("action", "on"));
        assertThat(run(100)).isEmpty();
    }

    @Test
    void repeatedFailuresToFenceAreOneMessageAndTheSuccessIsAnother() {
        var due = new ArrayList<Notification>();
        for (int attempt = 0; attempt < 100; attempt++) {
            record(what("fence.failed", "target", "n3"));
            due.addAll(run(30));
        }
        record(what("fence.confirmed", "target", "n3"));
        due.addAll(run(30));
        assertThat(due).extracting(Notification::title).containsExactly("fencing of n3 failed", "n3 was fenced");
    }

    @Test
    void aQuarantineIsNotRepeatedWhenTheNodeReturnsWithItsOwnRecord() {
        var quarantine = what("member.quarantined", "peer", "n2");
        record(quarantine);
        record(quarantine);
        assertThat(run(7200)).extracting(Notification::title).containsExactly("n2 is quarantined");
        record(quarantine, 2000);
        assertThat(run(100)).isEmpty();
        record(quarantine);
        assertThat(run(100)).hasSize(1);
    }

    @Test
    void theFailedGuestsOfABackupJobAreOneMessage() {
        record(what("backup.failed", "job", "nightly").with("guest", 100).withReason("no space"));
        record(what("backup.failed", "job", "nightly").with("guest", 101).withReason("it is locked"));
        assertThat(run(100)).singleElement().satisfies(message -> {
            assertThat(message.title()).matches("backup job nightly on \\w+ failed");
            assertThat(message.topics())
                    .singleElement()
                    .satisfies(topic -> assertThat(topic.fields())
                            .containsEntry("type", "vzdump")
                            .containsEntry("job-id", "nightly"));
            assertThat(message.text()).contains("no space", "guest 101: it is locked");
        });
    }

    @Test
    void aDamagedArchiveIsReported() {
        record(what("backup.damaged", "archive", "a.qva").with("guest", 100).withReason("wrong checksum"));
        assertThat(run(100))
                .singleElement()
                .satisfies(message -> assertThat(message.text()).contains("a.qva", "wrong checksum"));
    }

    @Test
    void aGuestThatKeepsHaltingIsReportedOnce() {
        var halted =
                what("guest.halted", "state", "io-error").with("guest", 100).withReason("delete files");
        record(halted);
        assertThat(run(100)).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("guest 100 has halted (io-error)");
            assertThat(message.text()).contains("Remedy: delete files");
            assertThat(message.topics()).extracting(Topic::type).containsExactly("guest");
        });
        record(halted);
        assertThat(run(100)).isEmpty();
    }

    @Test
    void manyFailedJobsAreOneMessageOfBoundedSize() {
        IntStream.range(100, 600)
                .forEach(guest ->
                        record(what("replication.failed", "job", guest + "-0").with("target", "n2")));
        assertThat(run(100)).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("replication to n2 failed");
            assertThat(message.topics()).extracting(Topic::job).hasSize(500).contains("599-0");
            assertThat(message.text()).hasSizeLessThan(9000).endsWith("more lines\n");
        });
    }

    @Test
    void aFindingIsReportedOnceItHasLastedAndAgainOnlyAfterItHasGone() {
        find("n2", "disk 1 is 91% full");
        assertThat(run(100)).isEmpty();
        findings.clear();
        find("n2", "disk 1 is 92% full");
        assertThat(run(30)).extracting(Notification::title).containsExactly("check on n2: disk 1 is 92% full");
        find("n2", "disk 0 is 95% full");
        assertThat(run(500))
                .singleElement()
                .extracting(Notification::text)
                .asString()
                .contains("disk 0");

        findings.clear();
        offline.add("n2");
        run(500);
        offline.clear();
        find("n2", "disk 1 is 93% full");
        assertThat(run(500)).isEmpty();

        findings.clear();
        run(500);
        find("n2", "disk 1 is 93% full");
        assertThat(run(500)).hasSize(1);
    }

    @Test
    void theRateLimitNamesWhatItHeldBack() {
        Stream.of("a", "b", "c", "d", "e").forEach(this::post);
        assertThat(deliver(599, _ -> Outcome.DELIVERED))
                .extracting(Notification::title)
                .containsExactly("a", "b", "c");
        assertThat(deliver(1000, _ -> Outcome.DELIVERED)).singleElement().satisfies(summary -> {
            assertThat(summary.title()).isEqualTo("2 notifications were held back");
            assertThat(summary.text()).contains("3 in 600 s", "error: d\n", "error: e\n");
        });
    }

    @Test
    void aRejectedMessageDoesNotBlockOthersAndEndsInTheSummary() {
        post("bad");
        post("good");
        var attempts = deliver(
                90_000,
                message ->
                        message.title().equals("bad") ? new Outcome(Outcome.Kind.REJECTED, "400") : Outcome.DELIVERED);
        assertThat(attempts)
                .extracting(Notification::title)
                .hasSizeLessThan(400)
                .startsWith("bad", "good", "bad")
                .endsWith("1 notification was held back");
    }

    @Test
    void aLongFailureLeavesASmallLedgerAndAccountsForEveryMessage() {
        for (int hour = 0; hour < 500; hour++) {
            now += 3_600_000;
            post("m" + hour);
            deliver(1, _ -> new Outcome(Outcome.Kind.FAILED, "refused"));
        }
        assertThat(new Gson().toJson(ledger).length()).isLessThan(200_000);
        assertThat(deliver(1000, _ -> Outcome.DELIVERED))
                .extracting(Notification::title)
                .hasSize(11)
                .endsWith("490 notifications were held back");
    }
}
