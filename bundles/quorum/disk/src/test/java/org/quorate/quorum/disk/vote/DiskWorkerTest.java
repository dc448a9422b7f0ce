package org.quorate.quorum.disk.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.quorum.disk.vote.TestDisks.HEADER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.health.Finding;
import org.quorate.quorum.disk.lease.Decision.Reason;
import org.quorate.spi.quorum.Heuristics;

@Timeout(15)
@Tag("slow")
class DiskWorkerTest {
    private final TestDisks disks;
    private final Path disk;
    private final List<TestNode> nodes = new ArrayList<>();

    DiskWorkerTest(@TempDir Path directory) throws Exception {
        disks = new TestDisks(directory);
        disk = disks.attach("sda", HEADER);
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (var node : nodes) {
            node.storage.complete(true);
            node.worker.stop();
        }
    }

    @Test
    void leasesDoNotOverlapWhenTheHolderHangsAndResumes() throws Exception {
        var first = start(1, 1000, "device: " + disk);
        var second = start(2, 1000, "device: " + disk);
        connect(first, second);
        second.fitness = Heuristics.Result.failed("gateway", "exited with status 1");
        var held = TestNode.ring(2, first);
        var lost = TestNode.ring(2, second);
        first.await(status -> status.votes() && status.decision().reason() == Reason.WON);
        first.storage = new CompletableFuture<>();
        first.hung.get();
        second.await(status -> status.votes() && status.decision().reason() == Reason.WON);
        assertThat(first.state.status().orElseThrow().votes()).isFalse();
        assertThat(first.state.check()).singleElement().asString().contains("does not respond");

        first.storage.complete(true);
        first.await(status -> status.votes() && status.decision().reason() == Reason.WON);
        for (var one : first.leases) {
            for (var other : second.leases) {
                if (one.ring().equals(held) && other.ring().equals(lost)) {
                    assertThat(one.deadline() - other.granted() < 0 || other.deadline() - one.granted() < 0)
                            .as("%s does not overlap %s", one, other)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void theHalfThatPassesItsHeuristicsWins() throws Exception {
        var first = start(1, 1000, "device: " + disk);
        var second = start(2, 1000, "device: " + disk);
        connect(first, second);
        first.fitness = Heuristics.Result.failed("gateway", "exited with status 1");
        TestNode.ring(2, first);
        TestNode.ring(2, second);
        second.await(status -> status.votes() && status.decision().reason() == Reason.WON);
        assertThat(first.await(status -> status.decision().reason().isLost()).reason())
                .contains("goes to n2", "exec_gateway");
        assertThat(first.state.check()).singleElement().asString().contains("exec_gateway");
    }

    @Test
    void aQuarantinedNodeCompetesOnlyAfterItsQuarantine() throws Exception {
        var first = start(1, 1000, "device: " + disk);
        var second = start(2, 1000, "device: " + disk);
        connect(first, second);
        first.barred = true;
        TestNode.ring(2, first);
        TestNode.ring(2, second);
        second.await(status -> status.votes() && status.decision().reason() == Reason.WON);
        assertThat(first.await(status -> status.decision().reason() == Reason.BARRED)
                        .votes())
                .isFalse();

        second.worker.stop();
        first.barred = false;
        first.await(status -> status.votes() && status.decision().reason() == Reason.WON);
    }

    @Test
    void nodesWithCopiesOfTheDiskGetNoVote() throws Exception {
        TestNode.ring(1, start(1, 1000, "device: " + disk), start(2, 1000, "device: " + disks.attach("sdb", HEADER)));
        for (var node : nodes) {
            node.await(status -> status.decision().reason() == Reason.DIFFERENT_DISK);
            assertThat(node.leases).isEmpty();
            assertThat(node.state.check())
                    .extracting(Finding::toString)
                    .singleElement()
                    .asString()
                    .contains("not the same disk");
        }
    }

    @Test
    void stopsWritingToADeviceThatWasPutToAnotherUse() throws Exception {
        var node = start(1, 1000, "device: " + disk);
        node.await(status -> status.lastAccess().isPresent());
        Files.write(disk, new byte[1 << 20], StandardOpenOption.WRITE);
        node.await(status -> status.problem().isPresent());
        int writes = node.writes.get();
        node.worker.stop();
        assertThat(node.writes).hasValue(writes);
    }

    @Test
    void aWorkerThatHangsIsStoppedWithoutItsVote() throws Exception {
        var first = start(1, 1000, "device: " + disk);
        connect(first, start(2, 1000, "device: " + disk));
        first.storage = new CompletableFuture<>();
        first.hung.get();
        first.worker.stop();
        first.storage.complete(true);
        first.worker.stop(); // waits for the thread
        assertThat(first.registered).isFalse();
        assertThat(first.state.status()).isEmpty();
    }

    @Test
    void aDiskThatWasFoundByLabelIsReopenedWithoutASearch() throws Exception {
        var node = start(1, 1000, "label: q");
        node.await(status -> status.lastAccess().isPresent());
        disks.attach("sdb", HEADER); // a snapshot, which makes a search fail
        node.failingReads.set(2);
        node.await(status -> status.problem().isPresent());
        assertThat(node.await(status -> status.problem().isEmpty()).device()).isEqualTo(disk.toString());
    }

    @Test
    void anUnusableNewDiskKeepsTheOldOneButNotItsOtherSettings() throws Exception {
        var node = start(1, 1000, "device: " + disk + "\nstart_alone: yes");
        node.await(status -> status.lastAccess().isPresent());
        node.worker.configure(TestDisks.settings(1, 1000, "device: " + disks.attach("sdb")));
        var status = node.await(now -> now.refusal().isPresent());
        assertThat(status.device()).isEqualTo(disk.toString());
        assertThat(status.settings().rules().startAlone()).isFalse();
    }

    @Test
    void aCloneDoesNotWrite() throws Exception {
        var clone = new TestNode(disks, TestDisks.settings(1, 1000, "device: " + disk));
        clone.admitted = false;
        nodes.add(clone);
        clone.worker.start();
        clone.await(status -> status.lastAccess().isPresent());
        clone.worker.stop();
        assertThat(clone.writes).hasValue(0);
    }

    @Test
    void aLongLeaseDoesNotDelayTheVerification() throws Exception {
        var first = start(1, 600_000, "device: " + disk);
        TestNode.ring(1, first);
        first.await(status -> status.heuristics().isPresent());
        first.state.awaitRound(200); // the round that the heuristics have triggered
        start(2, 600_000, "device: " + disk);
        var status = first.await(now -> now.slots().getLast().shared());
        assertThat(status.problem()).isEmpty();
    }

    private TestNode start(int id, int timeoutMillis, String selector) throws Exception {
        var node = new TestNode(disks, TestDisks.settings(id, timeoutMillis, selector));
        nodes.add(node);
        node.worker.start();
        return node;
    }

    private static void connect(TestNode first, TestNode second) throws InterruptedException {
        TestNode.ring(1, first, second);
        first.await(DiskStatus::votes);
        second.await(DiskStatus::votes);
    }
}
