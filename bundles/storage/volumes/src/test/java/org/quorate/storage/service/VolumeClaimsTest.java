package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.quorate.storage.service.Site.allocate;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.inventory.NodeDirectory;
import org.quorate.storage.ClaimedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.VolumeClaim;
import org.quorate.storage.VolumeClaim.Use;
import org.quorate.tree.AbsentNode;

/** Two nodes that share a directory. Guest 100 belongs to n1, and its configuration names no volume, so only the claims protect one. */
@Timeout(120)
class VolumeClaimsTest {
    private static final String CONFIG = "nodes/n1/qemu-server/100.conf";

    private final Site site;
    private final NodeStorage n2;
    private final Volume disk;
    private final List<String> log = new ArrayList<>();
    private NodeStorage n1;

    VolumeClaimsTest(@TempDir Path directory) throws Exception {
        var section = "dir: %s\n\tpath @/%s\n\tcontent images,rootdir\n\tshared 1\n\n";
        site = new Site(
                directory,
                section.formatted("all", "all")
                        + section.formatted("alias", "all")
                        + section.formatted("other", "other"));
        site.maxWait = Duration.ZERO;
        site.files.put(CONFIG, "memory: 32\n");
        n1 = site.node("n1");
        n2 = site.node("n2");
        disk = allocate(n1, "all", "", "");
        awaitClaims(0);
    }

    @AfterEach
    void stopNodes() {
        n1.close();
        n2.close();
    }

    private VolumeClaim claim(NodeStorage node, long guest, Use use) throws Exception {
        var claim = node.claim(guest, "test");
        claim.add(List.of(disk.id()), use, log::add);
        return claim;
    }

    private void awaitClaims(int count) {
        await(() -> {
            try {
                return n2.claims().size() == count;
            } catch (StorageException e) {
                throw new AssertionError(e);
            }
        });
    }

    private void await(BooleanSupplier condition) {
        var met = new CompletableFuture<Boolean>();
        Runnable check = () -> {
            if (condition.getAsBoolean()) {
                met.complete(true);
            }
        };
        try (var _ = site.tree.watch("", check)) {
            check.run();
            met.join();
        }
    }

    private void takeOffline(boolean fenced) {
        n1.close();
        site.absent = List.of(new AbsentNode(1, "n1", false, false, fenced));
    }

    private void moveGuest() {
        site.files.put("nodes/n2/qemu-server/100.conf", site.files.remove(CONFIG));
    }

    /** Each row has what n1 does for guest 100, and what n2 may then do. */
    @ParameterizedTest
    @CsvSource({
        "ATTACH, attach read run share",
        "READ, attach read",
        "RUN, attach share",
        "DELETE, ''",
        "allocate, ''",
    })
    void everyPairOfUses(String first, String allowed) throws Exception {
        try (var held = n1.claim(100, "test")) {
            var id = first.equals("allocate")
                    ? held.allocate("all", Optional.empty(), Optional.empty(), 1 << 20)
                            .id()
                    : disk.id();
            if (!first.equals("allocate")) {
                held.add(List.of(id), Use.valueOf(first), log::add);
            }
            var granted = new ArrayList<String>();
            for (var name : List.of(id, id.replace("all:", "alias:"))) {
                for (var second :
                        List.of("attach", "read", "run", "share", "resize", "template", "fill", "free", "unused")) {
                    var refusal = catchThrowable(() -> attempt(second, name));
                    if (refusal == null) {
                        granted.add(second);
                    } else {
                        assertThat(refusal).hasMessageContaining("is in use by").hasMessageContaining("on node n1");
                    }
                }
            }
            assertThat(String.join(" ", granted)).isEqualTo((allowed + " " + allowed).strip());
            assertThat(n2.find(id).orElseThrow().bytes()).isEqualTo(1 << 20);
            held.check();
        }
    }

    private void attempt(String action, String id) throws Exception {
        long guest = action.equals("share") ? 101 : 100;
        try (var claim = n2.claim(guest, "test")) {
            switch (action) {
                case "attach" -> claim.add(List.of(id), Use.ATTACH, log::add);
                case "read" -> claim.add(List.of(id), Use.READ, log::add);
                case "run", "share" -> claim.add(List.of(id), Use.RUN, log::add);
                case "resize" -> n2.resize(id, 2 << 20, true);
                case "template" -> n2.makeTemplate(id);
                case "fill" -> n2.copy(disk, n2.activate(id), 0, log::add);
                case "free" -> n2.free(id);
                default -> n2.freeUnused(id);
            }
        } finally {
            n2.markStopped(guest);
        }
    }

    @Test
    void aCommandOnTheSameNodeIsRefusedToo() throws Exception {
        try (var _ = claim(n1, 100, Use.READ)) {
            assertThatThrownBy(() -> n1.freeUnused(disk.id())).hasMessageContaining("operation 'test' of guest 100");
        }
        n1.freeUnused(disk.id());
    }

    @Test
    void anEqualNameOnAnotherStorageIsAnotherVolume() throws Exception {
        var other = allocate(n1, "other", "", "");
        claim(n1, 100, Use.RUN).close();
        awaitClaims(1);
        n2.freeUnused(other.id());
        assertThat(other.path()).doesNotExist();
    }

    @Test
    void aNameIsNotUsedAgainWhileItsDeletionIsUnderWay() throws Exception {
        try (var _ = claim(n1, 100, Use.DELETE)) {
            assertThatThrownBy(() -> allocate(n2, "all", "", "")).hasMessageContaining("is in use by");
            allocate(n2, "other", "", "");
        }
    }

    @Test
    void ofTwoNodesThatRaceOnlyOneHoldsAClaimAtATime() throws Exception {
        var holders = new AtomicInteger();
        var granted = new AtomicInteger();
        var racers = new ArrayList<Callable<Integer>>();
        for (var node : List.of(n1, n2)) {
            racers.add(() -> {
                int maximum = 0;
                while (granted.get() < 200) {
                    try (var _ = claim(node, 100, Use.DELETE)) {
                        maximum = Math.max(maximum, holders.incrementAndGet());
                        granted.incrementAndGet();
                        Thread.yield();
                        holders.decrementAndGet();
                    } catch (StorageException e) {
                        assertThat(e).hasMessageContaining("is in use by");
                    }
                }
                return maximum;
            });
        }
        try (var threads = Executors.newFixedThreadPool(2)) {
            for (var result : threads.invokeAll(racers)) {
                assertThat(result.get()).isLessThanOrEqualTo(1);
            }
        }
    }

    @Test
    void aRunningGuestKeepsItsClaimAcrossARestart() throws Exception {
        claim(n1, 100, Use.RUN).close();
        n1.close();
        n1 = site.node("n1");
        assertThat(n1.markedRunning()).containsExactly(100L);
        assertThatThrownBy(() -> n2.freeUnused(disk.id())).hasMessageContaining("guest 100, which runs on node n1");
        n1.markStopped(100);
        awaitClaims(0);
        n2.freeUnused(disk.id());
    }

    @Test
    void anInterruptedOperationKeepsItsClaimUntilItsWriterHasGone() throws Exception {
        var held = n1.claim(100, "move-disk");
        var busy = held.allocate("all", Optional.empty(), Optional.empty(), 1 << 20);
        held.allocate("all", Optional.empty(), Optional.empty(), 1 << 20);
        awaitClaims(2);
        try (var _ = FileChannel.open(busy.path(), StandardOpenOption.WRITE)) {
            n1.close();
            n1 = site.node("n1");
            assertThatThrownBy(held::check).hasMessageContaining("the storage service was restarted");
            awaitClaims(1);
            assertThat(n2.claims()).extracting(ClaimedVolume::volume).containsExactly(busy.id());
        }
        awaitClaims(0);
    }

    @Test
    void theClaimOfAnOfflineNodeBindsUntilItsGuestHasMoved() throws Exception {
        claim(n1, 100, Use.RUN).close();
        takeOffline(false);
        assertThatThrownBy(() -> n2.freeUnused(disk.id())).hasMessageContaining("'pvesm release n1'");
        moveGuest();
        claim(n2, 100, Use.RUN).close();
        assertThat(log).singleElement().asString().startsWith("WARN: node n1 used " + disk.id());
    }

    @Test
    void aMovedGuestDoesNotStartWhileItsOnlineNodeRunsIt() throws Exception {
        claim(n1, 100, Use.RUN).close();
        moveGuest();
        assertThatThrownBy(() -> claim(n2, 100, Use.RUN)).hasMessageContaining("stop the guest there first");
        assertThat(n2.markedRunning()).isEmpty();
        assertThatThrownBy(() -> n2.releaseClaims("n1", false)).hasMessageContaining("node n1 is online");
    }

    @Test
    void theClaimsOfAFencedNodeDoNotBind() throws Exception {
        claim(n1, 100, Use.DELETE);
        takeOffline(true);
        claim(n2, 101, Use.RUN).close();
        assertThat(log).isEmpty();
    }

    @Test
    void aNodeWithPossiblyOldFilesDeletesOnlyItsOwnNewDisks() throws Exception {
        site.absent = List.of(new AbsentNode(1, "n1", true, true, false));
        assertThatThrownBy(() -> n2.freeUnused(disk.id())).hasMessageContaining("'quorate fence ack n1'");
        try (var held = n2.claim(101, "clone")) {
            n2.free(held.allocate("all", Optional.empty(), Optional.empty(), 1 << 20)
                    .id());
        }
        site.absent = List.of(new AbsentNode(1, "n1", false, false, true));
        n2.freeUnused(disk.id());
    }

    @Test
    void aNodeThatReturnsWithoutItsServicesDoesNotBlockARecoveredGuest() throws Exception {
        claim(n1, 100, Use.RUN).close();
        takeOffline(true);
        moveGuest();
        claim(n2, 100, Use.RUN).close();
        site.absent = List.of();
        n2.markStopped(100);
        claim(n2, 100, Use.RUN).close();
        assertThat(n2.claims()).extracting(ClaimedVolume::node).containsExactly("n2");
    }

    @Test
    void theClaimsOfAnOnlineNodeCanBeReleasedByForce() throws Exception {
        claim(n1, 100, Use.RUN).close();
        n1.close();
        assertThatThrownBy(() -> n2.freeUnused(disk.id())).hasMessageContaining("'pvesm release n1 --force'");
        assertThat(n2.releaseClaims("n1", true)).isOne();
        n2.freeUnused(disk.id());
    }

    @Test
    void aRunningGuestIsNotTakenForTheWriterOfAnInterruptedResize() throws Exception {
        claim(n1, 100, Use.RUN).close();
        n1.close();
        site.files.merge(
                "priv/plugin-state/volume-claims/n1/100", "change 100 resize " + disk.id() + "\n", String::concat);
        try (var _ = FileChannel.open(disk.path(), StandardOpenOption.WRITE)) {
            n1 = site.node("n1");
            awaitClaims(1);
        }
        assertThat(n2.claims()).extracting(ClaimedVolume::access).containsExactly("run");
    }

    @Test
    void aDriveCanDeclareItsVolumeShared() throws Exception {
        site.configure("dir: all\n\tpath @/all\n\tcontent images\n");
        var volume = allocate(n2, "all", "", "");
        site.files.put(CONFIG, "scsi0: " + volume.id() + ",shared=1\n");
        assertThatThrownBy(() -> n2.freeUnused(volume.id())).hasMessageContaining("used by guest 100 (scsi0)");
        n1.claim(100, "start").add(List.of(volume.id()), Use.RUN, log::add);
        site.files.put(CONFIG, "memory: 32\n");
        assertThatThrownBy(() -> n2.freeUnused(volume.id())).hasMessageContaining("runs on node n1");
    }

    @Test
    void theClaimsOfARemovedNodeDoNotBind() throws Exception {
        claim(n1, 100, Use.RUN).close();
        n2.nodes = Site.fake(NodeDirectory.class, (_, _) -> Optional.empty());
        n2.freeUnused(disk.id());
        assertThat(disk.path()).doesNotExist();
    }

    @Test
    void aNodeThatWasReleasedByMistakePublishesItsClaimsAgain() throws Exception {
        claim(n1, 100, Use.RUN).close();
        site.absent = List.of(new AbsentNode(1, "n1", false, false, false));
        assertThat(n2.releaseClaims("n1", false)).isOne();
        site.absent = List.of();
        awaitClaims(1);
        assertThatThrownBy(() -> n2.freeUnused(disk.id())).hasMessageContaining("runs on node n1");
    }

    @Test
    void withoutQuorumOnlyUnsharedStorageChanges() throws Exception {
        var held = claim(n1, 100, Use.READ);
        site.tree.setQuorate(false);
        assertThatThrownBy(held::check).hasMessageContaining("no quorum");
        n1.free(allocate(n1, "local", "", "").id());
        held.close();
        site.tree.setQuorate(true);
        awaitClaims(0);
    }

    @Test
    void aProcessThatWritesPreventsReadingAndResizing() throws Exception {
        try (var _ = FileChannel.open(disk.path())) {
            claim(n1, 100, Use.READ).close();
        }
        try (var _ = FileChannel.open(disk.path(), StandardOpenOption.WRITE)) {
            assertThatThrownBy(() -> claim(n1, 100, Use.READ)).hasMessageContaining("is in use by process");
            assertThatThrownBy(() -> n1.resize(disk.id(), 2 << 20, false)).hasMessageContaining("is in use by process");
            n1.markRunning(100, List.of(disk.id()));
            claim(n1, 100, Use.READ).close();
        }
    }

    @Test
    void anyFileNameSurvivesTheClaimFile() throws IOException, StorageException, InterruptedException {
        var id = "all:iso/a b+c%20\n\u00fc.iso";
        try (var claim = n1.claim(100, "HA start")) {
            claim.add(List.of(id, "/dev/null"), Use.ATTACH, log::add);
            assertThat(n2.claims()).singleElement().satisfies(found -> {
                assertThat(found.volume()).isEqualTo(id);
                assertThat(found.operation()).isEqualTo("HA start");
            });
        }
    }

    @Test
    void aDirectoryIsVerifiedFileByFile() throws Exception {
        var node = site.node("n3", Path.of("/usr/bin"));
        var source = allocate(node, "all", "", "subvol");
        var copy = allocate(node, "other", "", "subvol");
        Files.writeString(Files.createDirectory(source.path().resolve("etc")).resolve("data"), "kept");
        Files.createSymbolicLink(source.path().resolve("link"), Path.of("/missing"));
        Site.run("mkfifo", source.path().resolve("pipe").toString());
        node.copy(source, copy, 0, log::add);
        node.verify(source, copy, log::add);
        Files.writeString(copy.path().resolve("etc/data"), "lost");
        assertThatThrownBy(() -> node.verify(source, copy, log::add))
                .hasMessageContaining("differs from the original (/etc/data)");
        node.close();
    }
}
