package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.RandomChanges;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;

class SnapshotTransferTest {
    private static final int FILES = 100;

    @Test
    void membersWriteWhileAnEmptyNodeFetchesAndTheUpdateCarriesOnlyTheDifference() {
        var group = filled(1, 3);
        var joiner = joinHalfway(group, 3);
        assertThat(joiner.replica.text()).matches("fetching a snapshot from node 1: 5\\d% of 1 MiB");
        assertThat(joiner.tree().entries()).isEqualTo(1);
        assertThat(group.node(1).replica.members()).hasSize(2);
        assertThat(group.node(1).replica.processes()).hasSize(3);

        joiner.deaf = true;
        var writes = List.of(
                group.node(1).ask(new Write("f0", 0, Trees.text("fetched before"))),
                group.node(2).ask(new Write("f99", 0, Trees.text("fetched later"))),
                group.node(2).ask(new Delete("f1")),
                group.node(1).ask(new Rename("f2", "f98")),
                group.node(1).ask(new Create("new")));
        group.settle();
        assertThat(writes).allMatch(SimulatedNode.Asked::acknowledged);

        joiner.deaf = false;
        until(group, () -> count(joiner, Frame.Rejoin.class) == 1);
        joiner.outbox.clear();
        group.node(2).ask(new Create("last"));
        group.settle();
        group.node(1).sent.clear();
        group.inject(joiner, FrameCodec.encode(joiner.sent.getLast()));
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
        assertThat(entriesSent(group.node(1)))
                .map(Entry::name)
                .contains("", "last")
                .hasSizeLessThan(4);
        assertThat(joiner.reports).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noWriteFailsBecauseOfTheJoin(long seed) {
        var group = filled(seed, 5);
        group.node(4).crash();
        group.node(4).reinstall(Tree.empty());
        group.settle();
        group.node(4).start();
        group.node(5).start();
        var writes = new ArrayList<SimulatedNode.Asked>();
        for (int i = 0; i < 200; i++) {
            writes.add(group.node(1 + i % 3).ask(new Create("w" + i)));
            IntStream.range(0, 40).forEach(_ -> group.step());
        }
        group.settle().agreed();
        assertThat(count(group.node(4), Frame.Defer.class)).isPositive();
        assertThat(count(group.node(5), Frame.Defer.class)).isPositive();
        assertThat(writes).allMatch(SimulatedNode.Asked::acknowledged);
    }

    @Test
    void anotherMemberContinuesWhereTheDonorFailed() {
        var group = filled(1, 5);
        joinHalfway(group, 5);
        group.node(1).crash();
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
        assertThat(entriesSent(group.node(2))).hasSizeBetween(1, FILES / 2 + 5);
    }

    @Test
    void aLearnerThatIsLeftAloneServesAndOffersOnlyItsOwnTree() {
        var group = filled(1, 3);
        var joiner = joinHalfway(group, 3);
        group.parts(0, 0, 1);
        group.settle();
        assertThat(joiner.tree().entries()).isEqualTo(1);
        group.parts(0, 0, 0);
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
    }

    @Test
    void aLearnerThatCrashesCostsNoRoundAndStartsOver() {
        var group = filled(1, 3);
        var joiner = joinHalfway(group, 3);
        int rounds = group.node(1).rounds;
        joiner.crash();
        group.settle();
        assertThat(group.node(1).rounds).isEqualTo(rounds);
        joiner.start();
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
    }

    @Test
    void aSilentDonorIsReplacedByAnOrdinaryUpdate() {
        var group = filled(1, 3);
        var joiner = joinHalfway(group, 3);
        group.node(1).deaf = true;
        group.pass(StateRound.TIMEOUT_SECONDS + 1);
        group.node(1).deaf = false;
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
        assertThat(joiner.reports).singleElement().asString().startsWith("timeout while fetching a snapshot");
    }

    @Test
    void aSnapshotOfACopyThatLosesIsDiscarded() {
        var group = filled(1, 5);
        group.parts(0, 1, 1, 1, 0);
        group.forceQuorum(1);
        group.settle();
        group.node(1).ask(new Write("f0", 0, Trees.text("minority")));
        group.settle().forceQuorum();
        var joiner = group.node(5);
        joiner.start();
        until(group, () -> count(joiner, Frame.Rejoin.class) == 1);
        joiner.outbox.clear();
        group.node(1).crash();
        group.parts(1, 1, 1, 1, 1);
        assertThat(group.settle().pass(10).agreed().find("f0")).returns(0, Entry::size);
        assertThat(joiner.reports).singleElement().asString().contains("do not match");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pmxcfsAndTheFirstReleaseKeepTheirProtocol(boolean pmxcfs) {
        var group = filled(1, 3);
        group.node(2).original = pmxcfs;
        group.node(2).withoutAncestry = true;
        group.node(3).start();
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
        assertThat(count(group.node(3), Frame.Defer.class)).isZero();
    }

    @Test
    void pmxcfsThatJoinsEndsTheTransfer() {
        var group = filled(1, 5);
        group.node(4).crash();
        group.settle();
        joinHalfway(group, 5);
        group.node(4).original = true;
        group.node(4).start();
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
        assertThat(count(group.node(5), Frame.Defer.class)).isEqualTo(1);
    }

    @Test
    void aNodeWhoseVoteIsNeededIsUpdatedAtOnce() {
        var group = filled(1, 3);
        group.node(2).crash();
        group.node(3).start();
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 1);
        assertThat(count(group.node(3), Frame.Defer.class)).isZero();
    }

    @Test
    void aNodeWithMostOfTheTreeIsUpdatedAtOnce() {
        var group = filled(1, 3);
        group.node(3).store(group.node(1).tree());
        group.node(1).ask(new Create("new"));
        group.settle().node(3).start();
        assertThat(group.settle().agreed().entries()).isEqualTo(FILES + 2);
        assertThat(count(group.node(3), Frame.Defer.class)).isZero();
    }

    /** Nodes 4 and 5 lose their disks again and again, among partitions, crashes and changes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void replicasAgreeAfterRandomFaults(long seed) throws Exception {
        var group = filled(seed, 5);
        var random = group.random;
        var changes = new RandomChanges(random);
        for (int i = 0; i < 20_000; i++) {
            var node = group.node(1 + random.nextInt(5));
            switch (random.nextInt(1500)) {
                case 0 -> group.parts(random.ints(5, 0, 2).toArray());
                case 1, 2, 3 -> group.parts(0, 0, 0, 0, 0);
                case 4, 5 -> {
                    node.crash();
                    if (node.id > 3) {
                        node.reinstall(Tree.empty());
                    }
                }
                case 6, 7, 8, 9, 10 -> startAll(group);
                case 11, 12, 13 -> group.tick();
                default -> {
                    if (node.alive && random.nextInt(40) == 0) {
                        node.ask(changes.next());
                    }
                    group.step();
                }
            }
        }
        startAll(group);
        group.parts(0, 0, 0, 0, 0);
        var tree = group.settle().pass(100).agreed();
        Trees.verify(tree);
        assertThat(IntStream.range(0, FILES)).allMatch(i -> tree.find("f" + i) != null);
        assertThat(group.nodes.values()).flatMap(node -> node.asked).allMatch(asked -> asked.done);
    }

    /** More of them with {@code -Dsimulation.seeds=1000}. */
    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("simulation.seeds", 10));
    }

    private static void startAll(SimulatedGroup group) {
        group.nodes.values().stream().filter(node -> !node.alive).forEach(SimulatedNode::start);
    }

    /** Returns an established cluster with files, whose last node is down and has an empty disk. */
    private static SimulatedGroup filled(long seed, int nodes) {
        var group = new SimulatedGroup(seed, IntStream.rangeClosed(1, nodes).toArray());
        group.configured().withSnapshots().start();
        IntStream.range(0, FILES).forEach(i -> group.node(1).ask(new Create("f" + i)));
        group.settle().node(nodes).crash();
        group.node(nodes).reinstall(Tree.empty());
        return group.settle();
    }

    private static SimulatedNode joinHalfway(SimulatedGroup group, int id) {
        var joiner = group.node(id);
        joiner.start();
        until(group, () -> count(joiner, Frame.Fetch.class) > FILES / 4);
        return joiner;
    }

    private static void until(SimulatedGroup group, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(group.step()).as("%s", group).isTrue();
        }
    }

    private static long count(SimulatedNode node, Class<? extends Frame> kind) {
        return node.sent.stream().filter(kind::isInstance).count();
    }

    private static List<Entry> entriesSent(SimulatedNode node) {
        return node.sent.stream()
                .filter(Frame.Bundle.class::isInstance)
                .flatMap(frame -> ((Frame.Bundle) frame).entries().stream())
                .toList();
    }
}
