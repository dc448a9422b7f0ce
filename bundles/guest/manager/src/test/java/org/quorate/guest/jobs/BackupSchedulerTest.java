package org.quorate.guest.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.events.Occurrence;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.health.Finding;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.formats.GuestType;
import org.quorate.tasks.Cancellation;
import org.quorate.tree.TreeException;

/** Two nodes on one file system and one clock. The guests 100 and 101 are on n1, and 200 is on n2. */
@Tag("slow")
class BackupSchedulerTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Vienna");
    private static final String NIGHTLY = "vzdump: nightly\n\tschedule 02:30\n\tall 1\n";

    private volatile Instant now = time("2027-01-08T12:00");
    private volatile Runnable onSync = () -> {};
    private final MemoryTree tree = new MemoryTree(() -> now) {
        @Override
        public CompletableFuture<Long> sync() {
            onSync.run();
            return super.sync();
        }
    };
    private final Set<Long> migrating = new HashSet<>();
    private final List<String> backups = new CopyOnWriteArrayList<>();
    private final List<String> tasks = new CopyOnWriteArrayList<>();
    private final List<Occurrence> events = new CopyOnWriteArrayList<>();
    private final Set<String> offline = new HashSet<>();
    private final Set<String> proxmox = new HashSet<>();
    private final Set<Long> booting = new HashSet<>();
    private final Node n1 = new Node("n1");
    private final Node n2 = new Node("n2");
    private volatile During during = _ -> {};
    private volatile Map<String, String> parameters = Map.of();

    /** What happens during a guest's backup. */
    private interface During {
        void run(long guest) throws GuestException, JobHost.CancelledException, InterruptedException;
    }

    private final class Node implements JobHost {
        final String name;
        BackupScheduler scheduler;
        Cancellation task = new Cancellation();

        Node(String name) {
            this.name = name;
            scheduler = start();
        }

        private BackupScheduler start() {
            return new BackupScheduler(name, tree, this, events::add, () -> now, ZONE);
        }

        void restart() {
            scheduler = start();
        }

        @Override
        public void startTask(Work work) {
            task = new Cancellation();
            try {
                task.run(work::run, _ -> {});
                tasks.add("OK");
            } catch (Exception e) {
                tasks.add(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void backUp(long guest, Map<String, String> given, Consumer<String> log)
                throws GuestException, CancelledException, InterruptedException {
            parameters = given;
            during.run(guest);
            backups.add(guest + "@" + name);
        }

        @Override
        public boolean awaitsStart(long guest) {
            return booting.contains(guest);
        }

        @Override
        public boolean isMigrating(long guest) {
            return migrating.contains(guest);
        }

        @Override
        public boolean isOnline(String node) {
            return !offline.contains(node);
        }

        @Override
        public boolean leavesJobsToOthers(String node) {
            return proxmox.contains(node);
        }

        void round() throws TreeException, InterruptedException {
            if (isOnline(name)) {
                scheduler.round();
                scheduler.await(Duration.ofMinutes(1));
            }
        }
    }

    BackupSchedulerTest() {
        put("n1", 100);
        put("n1", 101);
        put("n2", 200);
    }

    private static Instant time(String local) {
        return LocalDateTime.parse(local).atZone(ZONE).toInstant();
    }

    private void put(String node, long guest) {
        tree.texts().put(GuestType.QEMU.path(node, guest), "name: a\n");
    }

    private void move(long guest, String from, String to) {
        tree.texts().remove(GuestType.QEMU.path(from, guest));
        put(to, guest);
    }

    private List<String> configure(String jobs) throws Exception {
        tree.texts().put("jobs.cfg", jobs);
        return settle();
    }

    /** Runs rounds until the findings are current, and returns the new backups. */
    private List<String> settle() throws Exception {
        for (int round = 0; round < 3; round++) {
            n1.round();
            n2.round();
        }
        var made = List.copyOf(backups);
        backups.clear();
        return made;
    }

    private List<String> at(String local) throws Exception {
        now = time(local);
        return settle();
    }

    private static List<String> findings(Node node) {
        return node.scheduler.findings().stream().map(Finding::message).toList();
    }

    private List<String> states() throws GuestException {
        return n1.scheduler.status().stream().map(status -> status.state()).toList();
    }

    private void failFor(long failing) {
        during = guest -> {
            if (guest == failing) {
                throw new GuestException(Kind.FAILED, "no space");
            }
        };
    }

    @Test
    void eachNodeBacksUpItsGuestsOnceAtTheScheduledTime() throws Exception {
        assertThat(configure("realm-sync: r\n\trealm a\n\n" + NIGHTLY + "\tstorage nas\n\tcomment x\n"))
                .isEmpty();
        assertThat(states()).containsOnly("new");
        assertThat(at("2027-01-09T02:29")).isEmpty();
        assertThat(at("2027-01-09T02:30")).containsExactly("100@n1", "101@n1", "200@n2");
        assertThat(parameters).isEqualTo(Map.of("storage", "nas", "job-id", "nightly"));
        assertThat(tasks).containsExactly("OK", "OK");
        n1.restart();
        move(200, "n2", "n1");
        put("n2", 201);
        assertThat(at("2027-01-09T02:31")).isEmpty();
        assertThat(states()).containsExactly("ok", "ok", "ok", "new");

        tree.takeChanges();
        assertThat(at("2027-01-10T02:29")).isEmpty();
        assertThat(tree.takeChanges()).isEmpty();
        assertThat(findings(n1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "vmid 101,200|101@n1 200@n2",
                "exclude 101|100@n1 200@n2",
                "pool web|100@n1",
                "all 1;node n2|200@n2",
                "all 1;enabled 0|''"
            })
    void theSelectionApplies(String keys, String expected) throws Exception {
        tree.texts().put("user.cfg", "pool:web::100::\n");
        configure("\uFEFFvzdump: a\r\n\tschedule daily\r\n# note\r\n  " + keys.replace(";", "\r\n\t") + "\r\n");
        assertThat(String.join(" ", at("2027-01-09T00:00"))).isEqualTo(expected);
        assertThat(at("2027-01-09T12:00")).isEmpty();
        assertThat(findings(n1)).isEmpty();
    }

    @Test
    void aFailureIsReportedAcrossRestartsAndMovesUntilABackupSucceeds() throws Exception {
        configure(NIGHTLY);
        failFor(100);
        assertThat(at("2027-01-09T02:30")).containsExactly("101@n1", "200@n2");
        assertThat(tasks).containsExactly("no space", "OK");
        assertThat(events)
                .singleElement()
                .satisfies(event ->
                        assertThat(event.toString()).contains("backup.failed", "no space", "guest=100", "job=nightly"));

        move(100, "n1", "n2");
        n2.restart();
        offline.add("n1");
        assertThat(at("2027-01-09T09:00")).isEmpty();
        assertThat(findings(n2)).containsExactly("backup job nightly failed for guest 100: no space");

        var manual = new Outcomes(tree, events::add, () -> now);
        manual.manual(100, "", "elsewhere", Optional.empty());
        settle();
        assertThat(findings(n2)).hasSize(1);
        manual.manual(100, "", "local", Optional.empty());
        settle();
        assertThat(findings(n2)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 02:39, 1", "0, 02:41, 0", "0, 15:00, 0", "1, 15:00, 1"})
    void aNodeThatWasDownRunsOnlyIfItIsInTimeOrRepeats(int repeat, String back, int runs) throws Exception {
        configure(NIGHTLY + "\trepeat-missed " + repeat + "\n");
        offline.add("n2");
        at("2027-01-09T02:30");
        at("2027-01-10T02:30");
        assertThat(findings(n1)).containsExactly("backup job nightly is overdue for guest 200 on n2");
        offline.clear();
        n2.restart();
        assertThat(at("2027-01-10T" + back)).hasSize(runs);
        assertThat(findings(n1)).hasSize(1 - runs);
    }

    @Test
    void theGuestsOfANodeThatNeverRunsJobsAreOverdueUnlessProxmoxRunsThem() throws Exception {
        offline.add("n2");
        configure(NIGHTLY);
        at("2027-01-09T02:30");
        assertThat(at("2027-01-09T03:00")).isEmpty();
        assertThat(findings(n1)).isEmpty();
        at("2027-01-09T03:01");
        assertThat(states()).containsExactly("ok", "ok", "overdue");

        offline.clear();
        proxmox.add("n2");
        assertThat(at("2027-01-10T02:30")).containsExactly("100@n1", "101@n1");
        assertThat(findings(n1)).isEmpty();
        assertThatThrownBy(() -> n2.scheduler.runNow("nightly")).hasMessageContaining("Proxmox VE");
    }

    @Test
    void aRunPausesWithoutQuorumAndContinuesWithIt() throws Exception {
        configure(NIGHTLY + "\tnode n1\n");
        tree.setQuorate(false);
        assertThat(at("2027-01-09T02:30")).isEmpty();
        tree.setQuorate(true);
        during = guest -> tree.setQuorate(guest != 101);
        assertThat(at("2027-01-09T02:35")).containsExactly("100@n1", "101@n1");
        assertThat(tasks).singleElement().asString().contains("is paused");
        during = _ -> {};
        tree.setQuorate(true);
        assertThat(at("2027-01-09T05:00")).containsExactly("101@n1");
        assertThat(states()).containsOnly("ok");
    }

    @Test
    void aRunContinuesAfterARestartButNotForever() throws Exception {
        configure(NIGHTLY + "\tnode n1\n");
        now = time("2027-01-09T02:30");
        during = guest -> {
            if (guest == 100) {
                n1.scheduler.beginStop();
                throw new GuestException(Kind.FAILED, "closed by interrupt");
            }
        };
        n1.round();
        for (int start = 1; start <= 3; start++) {
            assertThat(backups).isEmpty();
            assertThat(events).isEmpty();
            now = now.plusSeconds(3600);
            n1.restart();
            n1.round();
            n1.round();
        }
        assertThat(settle()).containsExactly("101@n1");
        assertThat(findings(n1)).singleElement().asString().contains("guest 100 was interrupted 3 times");
    }

    @Test
    void aQueuedBackupFollowsItsGuest() throws Exception {
        configure(NIGHTLY);
        now = time("2027-01-09T02:30");
        n2.round();
        during = guest -> {
            during = _ -> {};
            now = now.plusSeconds(7200);
            move(100, "n1", "n2");
            move(101, "n1", "n2");
            throw new GuestException(Kind.NOT_FOUND, "VM " + guest + " does not exist on node n1");
        };
        assertThat(settle()).containsExactly("200@n2", "100@n2", "101@n2");
        assertThat(events).isEmpty();
    }

    @Test
    void aRunThatOutlastsTheIntervalIsNotRepeatedAtOnce() throws Exception {
        configure("vzdump: a\n\tschedule */15\n\tvmid 100\n");
        during = _ -> now = now.plus(Duration.ofMinutes(50));
        assertThat(at("2027-01-08T12:15")).hasSize(1);
        assertThat(at("2027-01-08T13:14")).isEmpty();
        assertThat(findings(n1)).isEmpty();
        assertThat(at("2027-01-08T13:15")).hasSize(1);
    }

    @Test
    void aBackupThatWaitsIsOverdueAfterADay() throws Exception {
        configure("vzdump: a\n\tschedule sat 02:00\n\tnode n1\n\tall 1\n");
        booting.add(100L);
        assertThat(at("2027-01-09T02:00")).containsExactly("101@n1");
        at("2027-01-10T02:30");
        assertThat(findings(n2)).isEmpty();
        at("2027-01-10T02:31");
        assertThat(findings(n2)).containsExactly("backup job a is overdue for guest 100 on n1");
        booting.clear();
        assertThat(settle()).containsExactly("100@n1");
    }

    @ParameterizedTest
    @CsvSource({"2027-03-28T00:00", "2027-10-31T00:00"})
    void aTimeThatTheClocksSkipOrRepeatRunsOnce(String midnight) throws Exception {
        now = time(midnight);
        var made = new ArrayList<>(configure(NIGHTLY + "\tnode n2\n"));
        for (int step = 0; step < 6 * 12; step++) {
            now = now.plusSeconds(300);
            made.addAll(settle());
            assertThat(findings(n1)).isEmpty();
        }
        assertThat(made).containsExactly("200@n2");
    }

    @Test
    void aClockThatIsSetBackNeitherRepeatsNorSuspendsTheJob() throws Exception {
        configure(NIGHTLY + "\tnode n2\n");
        assertThat(at("2027-01-09T02:30")).hasSize(1);
        assertThat(at("2027-01-09T02:10")).isEmpty();
        assertThat(at("2027-01-09T02:31")).isEmpty();
        assertThat(at("2031-01-09T02:30")).hasSize(1);
        assertThat(at("2027-01-09T12:00")).isEmpty();
        assertThat(at("2027-01-10T02:30")).hasSize(1);
    }

    @Test
    void aNewScheduleMissesNoEarlierTimeAndDisablingEndsARun() throws Exception {
        var job = "vzdump: a\n\tnode n1\n\tall 1\n\trepeat-missed 1\n\tschedule ";
        configure(job + "02:30\n");
        at("2027-01-08T18:00");
        assertThat(configure(job + "13:00\n")).isEmpty();
        assertThat(findings(n1)).isEmpty();
        during = _ -> tree.texts().put("jobs.cfg", job + "13:00\n\tenabled 0\n");
        assertThat(at("2027-01-09T13:00")).containsExactly("100@n1");
        at("2027-01-20T18:00");
        assertThat(configure(job + "13:00\n")).isEmpty();
        assertThat(findings(n1)).isEmpty();
    }

    @Test
    void aRequestRunsEvenADisabledJobOnceOnEachNode() throws Exception {
        tree.texts().put("jobs.cfg", NIGHTLY + "\tenabled 0\n");
        n1.scheduler.runNow("nightly");
        assertThat(settle()).containsExactly("100@n1", "101@n1", "200@n2");
        move(100, "n1", "n2");
        assertThat(settle()).isEmpty();
        now = now.plusMillis(1);
        offline.add("n2");
        n1.scheduler.runNow("nightly");
        assertThat(settle()).containsExactly("101@n1");
        offline.clear();
        assertThat(at("2027-01-09T02:30")).isEmpty();
    }

    @Test
    void aRunThatAnOperatorStopsIsNotContinued() throws Exception {
        configure(NIGHTLY + "\tnode n1\n");
        during = _ -> {
            var _ = n1.task.request("ann@pve");
            throw new GuestException(Kind.FAILED, "closed by interrupt");
        };
        assertThat(at("2027-01-09T02:30")).isEmpty();
        assertThat(tasks).containsExactly("stopped by ann@pve");
        assertThat(at("2027-01-09T03:01")).isEmpty();
        assertThat(events).isEmpty();
        assertThat(findings(n2)).containsExactly("backup job nightly is overdue for guests 100, 101 on n1");
    }

    @Test
    void whatAJobCannotHonorIsReported() throws Exception {
        configure(NIGHTLY + "\tscript /hook\n\tquiet 1\n\tprune-backup keep-last=9\n\tnode n2\n\n"
                + "vzdump: b\n\tschedule often\n\tall 1\n\nvzdump: c\n\tschedule daily\n\tvmid 999\n\tnode n9\n");
        assertThat(at("2027-01-09T02:30")).containsExactly("200@n2");
        assertThat(parameters).containsEntry("remove", "0").doesNotContainKey("script");
        assertThat(findings(n1))
                .satisfiesExactly(
                        keys -> assertThat(keys).contains("without effect: script, prune-backup; it prunes nothing"),
                        schedule -> assertThat(schedule).contains("job b cannot run: schedule must be"),
                        missing -> assertThat(missing).endsWith("does not exist: node n9; guest 999"));
        assertThatThrownBy(() -> n1.scheduler.runNow("b")).hasMessageContaining("cannot run");
    }

    @Test
    void progressSurvivesARewriteOfTheFileAndEndsWithItsGuestOrJob() throws Exception {
        configure(NIGHTLY);
        at("2027-01-09T02:30");
        tree.texts().put("jobs.cfg", "");
        n1.round();
        tree.texts().put(ProgressStore.path(200), "job: nightly\n\tsince x\n\tlast-try 999999999999999\n\u0000");
        configure(NIGHTLY);
        assertThat(states()).containsExactly("ok", "ok", "new");
        tree.texts().remove(GuestType.QEMU.path("n1", 100));
        settle();
        assertThat(tree.has(ProgressStore.path(100))).isFalse();
        configure("");
        assertThat(new ProgressStore(tree).guests()).isEmpty();
    }

    @Test
    void fiveThousandGuestsCostThreeWritesEachAndOneFinding() throws Exception {
        LongStream.range(1000, 5997).forEach(guest -> put(guest % 2 == 0 ? "n1" : "n2", guest));
        configure(NIGHTLY);
        tree.takeChanges();
        during = _ -> {
            throw new GuestException(Kind.FAILED, "no space");
        };
        at("2027-01-09T02:30");
        assertThat(tree.takeChanges())
                .filteredOn(change -> change.startsWith("put"))
                .hasSize(3 * 5000);
        assertThat(tasks).hasSize(2).allMatch(status -> status.length() < 200);
        assertThat(findings(n1)).singleElement().asString().endsWith("and 4980 more: no space");
    }

    @Test
    void aMigratingGuestStaysQueuedWithoutUsingUpItsStarts() throws Exception {
        configure(NIGHTLY);
        during = guest -> {
            if (guest != 200) {
                migrating.addAll(Set.of(100L, 101L));
                throw new GuestException(Kind.FAILED, "a migration has cancelled the snapshot");
            }
        };
        assertThat(at("2027-01-09T02:30")).containsExactly("200@n2");
        assertThat(tasks).containsExactly("OK", "OK");
        for (int aborted = 0; aborted < 4; aborted++) {
            migrating.clear();
            assertThat(settle()).isEmpty();
        }
        assertThat(states()).containsExactly("queued", "queued", "ok");
        during = _ -> {};
        move(100, "n1", "n2");
        migrating.clear();
        assertThat(at("2027-01-09T04:00")).containsExactly("101@n1", "100@n2");
        assertThat(events).isEmpty();
    }

    @Test
    void aCancelledBackupIsRepeatedUpToThreeTimes() throws Exception {
        configure(NIGHTLY);
        var first = new AtomicInteger();
        during = guest -> {
            if (guest == 101 || (guest == 100 && first.getAndIncrement() == 0)) {
                throw new JobHost.CancelledException();
            }
        };
        // An immediate repetition would block the start that often follows a stop.
        assertThat(at("2027-01-09T02:30")).containsExactly("200@n2");
        assertThat(at("2027-01-09T02:39")).isEmpty();
        assertThat(at("2027-01-09T02:40")).containsExactly("100@n1");
        assertThat(at("2027-01-09T02:50")).isEmpty();
        assertThat(events).isEmpty();
        assertThat(at("2027-01-09T03:00")).isEmpty();
        assertThat(states()).containsExactly("ok", "failed", "ok");
        assertThat(events).singleElement().asString().contains("guest 101 was interrupted 3 times");
    }

    @Test
    void queueingManyGuestsNeedsOneSync() throws Exception {
        LongStream.range(1000, 1300).forEach(guest -> put("n1", guest));
        configure(NIGHTLY);
        LongStream.range(100, 1300).forEach(booting::add);
        var syncs = new AtomicInteger();
        onSync = syncs::incrementAndGet;
        now = time("2027-01-09T02:30");
        n1.round();
        assertThat(states()).filteredOn("queued"::equals).hasSize(302);
        assertThat(syncs).hasValue(1);
    }

    @Test
    void aSlowRoundSkipsNoOtherJob() throws Exception {
        configure("vzdump: a\n\tschedule 02:30\n\tvmid 100\n\nvzdump: b\n\tschedule 02:31\n\tvmid 101\n");
        onSync = () -> now = time("2027-01-09T02:50");
        assertThat(at("2027-01-09T02:30")).containsExactly("100@n1", "101@n1");
    }

    @Test
    void aScheduleThatNeverComesIsReported() throws Exception {
        configure("vzdump: a\n\tschedule 02-30 02:00\n\tall 1\n");
        assertThat(findings(n1)).containsExactly("backup job a never runs: its schedule has no future time");
    }

    @Test
    void aBackupThatIsRepeatedAfterALossOfQuorumIsNoFailure() throws Exception {
        configure(NIGHTLY + "\tnode n2\n");
        during = _ -> {
            tree.setQuorate(false);
            throw new GuestException(Kind.CONFLICT, "no quorum");
        };
        at("2027-01-09T02:30");
        during = _ -> {};
        tree.setQuorate(true);
        assertThat(at("2027-01-09T02:35")).containsExactly("200@n2");
        assertThat(events).isEmpty();
    }
}
