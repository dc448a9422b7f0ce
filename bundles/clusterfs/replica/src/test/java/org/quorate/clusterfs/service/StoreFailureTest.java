package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.store.StoreException;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.status.LogRecord;
import org.quorate.status.NodeValues;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeProblem;

/** A failed store is reported on all nodes, and the node recovers without a restart. */
@Timeout(300)
class StoreFailureTest {
    private final FakeGroups medium = new FakeGroups();
    private final Map<String, byte[]> values = new ConcurrentHashMap<>();
    private final List<String> log = new CopyOnWriteArrayList<>();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void aNodeThatIsAloneRecoversAndStoresTheChangeThatFailed() throws Exception {
        var node = nodes.start(1);
        done(node.tree.mkdir("before"));
        failStoreOf(node);
        recover(node);
        done(node.tree.mkdir("after"));
        assertThat(node.abstentions).isEmpty();
        node.close();
        var again = nodes.load(1, node.store).quorate(true).join();
        assertThat(again.tree.list(0)).extracting(entry -> entry.name()).containsExactly("after", "before", "failed");
        again.until(restarted -> restarted.abstentions.isEmpty());
    }

    @Test
    void allNodesReportTheFailureAndItsEnd() throws Exception {
        var cluster = cluster(1, 2, 3);
        var first = cluster.getFirst();
        var second = cluster.get(1);
        failStoreOf(second);
        second.tree.pollHealth();
        for (var node : cluster) {
            assertThat(node.tree.problems())
                    .extracting(TreeProblem::node, TreeProblem::kind, TreeProblem::blocksWrites)
                    .containsExactly(tuple("n2", TreeProblem.STORE_FAILED, true));
        }
        assertThat(new ImpairedReplicas(first.tree).impaired().get(2)).contains("the disk is full");
        done(first.tree.put("meanwhile", bytes("1")));

        recover(second);
        done(second.tree.mkdir("after"));
        assertThat(second.store.has("meanwhile")).isTrue();
        second.tree.pollHealth();
        assertThat(first.tree.problems()).isEmpty();
        assertThat(log).hasSize(2);
        assertThat(log.getFirst()).startsWith("3 config.db: cannot be written (SQLITE_FULL)");
        assertThat(log.getLast()).isEqualTo("6 the database can be written again");
    }

    @Test
    void twoOfThreeNodesResumeWithoutTheThird() throws Exception {
        var cluster = cluster(1, 2);
        var second = cluster.getLast();
        failStoreOf(second);
        recover(second);
        assertThat(second.abstentions).isEmpty();
        done(cluster.getFirst().tree.mkdir("after"));
    }

    /** Node 1 may have acknowledged a change that only node 2 had received. Nodes 2 and 3 must not form a majority. */
    @Test
    void aRecoveredNodeDoesNotVoteUntilItMeetsAnEarlierMember() throws Exception {
        var cluster = cluster(1, 2);
        var second = cluster.getLast();
        failStoreOf(second);
        cluster.getFirst().close();
        second.ring(2, 3).needs(2);
        nodes.load(3, new FakeStore()).configured(3).ring(2, 3).join();
        second.store.mend();
        second.until(node -> node.tree.status().members().size() == 2);
        assertThat(second.abstentions).hasSize(1);

        nodes.load(1, cluster.getFirst().store).join();
        second.until(node -> node.abstentions.isEmpty());
    }

    @Test
    void aDamagedStoreIsReplacedWhenThereIsSpaceAgain() throws Exception {
        var node = nodes.start(1);
        done(node.tree.mkdir("before"));
        node.store.damage = StoreException.damaged("config.db: is damaged", null);
        failStoreOf(node);
        recover(node);
        assertThat(node.store.replaced).isEqualTo(1);
        assertThat(node.store.has("before")).isTrue();
    }

    @Test
    void aChangeIsNotAcknowledgedBeforeTheMajorityHasStoredIt() throws Exception {
        var cluster = cluster(1, 2);
        var first = cluster.getFirst();
        cluster.getLast().store.hold();
        var change = first.tree.mkdir("d");
        first.until(node -> node.store.has("d"));
        medium.awaitIdle();
        assertThat(change).isNotDone();
        cluster.getLast().store.release();
        done(change);
        assertThat(cluster.getLast().store.has("d")).isTrue();
        assertThat(first.tree.acknowledgementRule()).isEqualTo("stored by a majority");
    }

    /** More than 64 MiB are written. */
    @Test
    void aStalledStoreNeverStopsTheMajority() throws Exception {
        var cluster = cluster(1, 2, 3);
        var third = cluster.getLast();
        third.store.hold();
        for (int i = 0; i < 70; i++) {
            done(cluster.getFirst().tree.put("large", new byte[1 << 20]));
        }
        done(cluster.getFirst().tree.mkdir("last"));
        third.until(node -> node.has("last"));
        third.store.release();
        third.until(node -> node.store.has("last"));
    }

    @Test
    @Tag("slow")
    void withTwoNodesAStalledOneLeavesAndReturnsWhenItsStoreIsFast() throws Exception {
        var cluster = cluster(1, 2);
        var second = cluster.getLast();
        cluster.forEach(node -> node.needs(1));
        second.store.hold();
        done(cluster.getFirst().tree.mkdir("alone"));
        second.tree.pollHealth();
        assertThat(cluster.getFirst().tree.problems())
                .extracting(TreeProblem::node, TreeProblem::kind)
                .containsExactly(tuple("n2", TreeProblem.STORE_STALLED));
        second.store.release();
        done(second.tree.mkdir("together"));
        assertThat(cluster.getFirst().store.has("together")).isTrue();
    }

    /** As a node of release 0.1.0 whose store has failed. */
    @Test
    void aVoterThatStaysOutsideTheGroupIsReported() throws Exception {
        var cluster = cluster(1, 2, 3);
        var first = cluster.getFirst();
        cluster.getLast().unbind();
        first.until(node -> node.tree.status().members().size() == 2);
        IntStream.range(0, HealthMonitor.ABSENT_POLLS).forEach(_ -> first.tree.pollHealth());
        assertThat(first.tree.problems())
                .extracting(TreeProblem::node, TreeProblem::kind)
                .containsExactly(tuple("n3", TreeProblem.REPLICA_ABSENT));
    }

    private static void failStoreOf(TestNode node) throws Exception {
        node.store.fail();
        assertThat(error(node.tree.mkdir("failed"))).isEqualTo(TreeError.EIO);
        node.until(failed -> failed.tree.status().phase().startsWith("stopped"));
    }

    private static void recover(TestNode node) throws InterruptedException {
        node.store.mend();
        node.until(recovered -> recovered.tree.status().phase().equals("synced"));
    }

    /** These members of a cluster of three, with everything stored. */
    private List<TestNode> cluster(Integer... ids) throws Exception {
        var cluster = List.of(ids).stream()
                .map(id -> nodes.load(id, FakeStore.established()))
                .toList();
        for (var node : cluster) {
            var status = new Status(node.id);
            node.tree.bindIdentity(new NodeIdentity(node.id, "n" + node.id));
            node.tree.bindStatus(status);
            node.tree.bindLog(status);
            node.configured(3).ring(ids).needs(2).join();
        }
        for (var node : cluster) {
            node.until(member ->
                    member.isOfMajority() && member.tree.status().members().size() == ids.length);
        }
        for (var node : cluster.reversed()) {
            done(node.tree.sync());
        }
        done(cluster.get(1).tree.mkdir("forced"));
        return cluster;
    }

    /** One node's view of the shared values and log. */
    private final class Status implements ClusterStatus, ClusterLog {
        private final int self;

        Status(int self) {
            this.self = self;
        }

        @Override
        public void put(String key, byte[] value) {
            values.put(self + key, value);
        }

        @Override
        public Optional<byte[]> value(int nodeId, String key) {
            return Optional.ofNullable(values.get(nodeId + key));
        }

        @Override
        public List<NodeValues> nodes() {
            return IntStream.rangeClosed(1, 3)
                    .mapToObj(id -> new NodeValues(id, "n" + id, true, Optional.empty(), new TreeMap<>()))
                    .toList();
        }

        @Override
        public SortedMap<String, String> measurements() {
            return new TreeMap<>();
        }

        @Override
        public String phase() {
            return "synced";
        }

        @Override
        public int version() {
            return 1;
        }

        @Override
        public void log(int priority, String user, String tag, String message) {
            log.add(priority + " " + message);
        }

        @Override
        public List<LogRecord> newest(int max, Optional<String> user) {
            return List.of();
        }
    }
}
