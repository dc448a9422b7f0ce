package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.quorum.Abstention;
import org.quorate.tree.TreeError;

/** A vote stands for a tree: when a node casts it, and what others may do by it. */
@Timeout(300)
@Tag("slow")
class VotesAndTreesTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void aNodeWithAnOldCopyDoesNotVoteUntilItHasTheTreeOfEnoughOthers() throws Exception {
        var first = nodes.start(1);
        var second = nodes.start(2);
        done(first.tree.put("a", bytes("1")));
        second.until(node -> node.has("a"));
        var copy = new TreeMap<>(second.store.rows);
        done(second.tree.put("b", bytes("2")));
        first.until(node -> node.tree.status().bytes() == 2); // it is to be the only one that has it on disk
        second.close();
        first.close();
        second.store.rows.clear();
        second.store.rows.putAll(copy);

        var again = nodes.load(2, second.store).configured(3).ring(2).join();
        again.until(node -> node.tree.status().phase().equals("synced"));
        assertThat(again.abstentions)
                .singleElement()
                .extracting(Abstention::reason)
                .asString()
                .startsWith("its database is an old copy, of version ");

        nodes.load(1, first.store).join();
        again.until(node -> node.abstentions.isEmpty());
        assertThat(again.text("b")).isEqualTo("2");
    }

    /** The change was acknowledged because it had received it. With the third node it would be a majority that has never seen it. */
    @Test
    void aNodeThatCouldNotStoreAChangeDoesNotVoteUntilItHasIt() throws Exception {
        var two = twoOfThree();
        done(two.other.tree.mkdir("stored"));
        two.other.store.fail();
        var _ = two.writer.tree.mkdir("received"); // answered, unless the other has left before
        two.other.until(node -> node.tree.status().phase().startsWith("stopped"));
        two.writer.until(node -> node.store.has("received"));

        var again = startOtherWithThirdNode(two);
        assertThat(again.has("received")).isFalse();
        assertThat(again.abstentions).hasSize(1);

        nodes.load(1, two.writer.store).join();
        again.until(node -> node.abstentions.isEmpty());
        assertThat(again.has("received")).isTrue();
    }

    /** Until its leave was ordered, others could acknowledge further changes because it had received them. */
    @Test
    void aNodeWhoseSyncFailedDoesNotVoteEither() throws Exception {
        var two = twoOfThree();
        done(two.other.tree.mkdir("forced"));
        two.other.store.failToForce();
        var _ = two.writer.tree.create("stored"); // answered, unless the other has left before
        two.other.until(node -> node.tree.status().phase().startsWith("stopped"));

        var again = startOtherWithThirdNode(two);
        assertThat(again.has("stored")).isTrue();
        assertThat(again.abstentions).hasSize(1);

        nodes.load(1, two.writer.store).join();
        again.until(node -> node.abstentions.isEmpty());
    }

    /** Both end; the other comes back with a store that works, and meets a node that has nothing. */
    private TestNode startOtherWithThirdNode(Two two) throws InterruptedException {
        two.other.close();
        two.writer.close();
        two.other.store.mend();
        var again = nodes.load(2, two.other.store).configured(3).ring(2, 3).join();
        nodes.load(3, new FakeStore()).configured(3).ring(2, 3).join();
        again.until(node -> node.tree.status().members().size() == 2
                && node.tree.status().phase().equals("synced"));
        return again;
    }

    /** The node that knows more votes, and is not in the group. */
    @Test
    void anOldCopyMakesNoMajorityWhoseTreeWouldWin() throws Exception {
        var before = nodes.start(2);
        for (int i = 0; i < 20; i++) {
            done(before.tree.put("a", bytes("content " + i)));
        }
        before.close();
        before.store.rows.clear();

        var old = nodes.load(2, before.store);
        var other = nodes.load(3, new FakeStore());
        for (var node : List.of(old, other)) {
            node.configured(3).ring(2, 3).quorate(true).join();
        }
        for (var node : List.of(old, other, old)) {
            assertThat(Tree.ring(done(node.tree.put("b", bytes("of " + node.id)))))
                    .isZero();
        }
        assertThat(old.abstentions).hasSize(1);
    }

    @Test
    void aNodeThatComesBackWithWhatItHadVotesAsSoonAsItsTreeIsAmongTheOthers() throws Exception {
        var node = nodes.start(1);
        done(node.tree.put("a", bytes("1")));
        node.close();
        var again = nodes.load(1, node.store);
        assertThat(again.abstentions).as("the others could go on without it").hasSize(1);
        again.join().until(joined -> joined.abstentions.isEmpty());
    }

    @Test
    void aChangeWaitsForTheTreeOfANodeWhoseVoteIsNeeded() throws Exception {
        var two = twoOfThree();
        var change = two.askWithoutOther();
        two.other.join();
        done(change);
        two.other.until(node -> node.has("d"));
    }

    @Test
    void aChangeThatWaitsForAVoterIsRefusedWhenThatVoterLeaves() throws Exception {
        var two = twoOfThree();
        var change = two.askWithoutOther();
        two.writer.ring(1).needs(2);
        assertThat(error(change)).isEqualTo(TreeError.EACCES);
        assertThat(two.writer.has("d")).isFalse();
    }

    /** As with {@code two_node}, a quorum device, or fewer expected votes. */
    @Test
    void nothingWaitsForANodeWhoseVoteIsNotNeeded() throws Exception {
        var two = twoOfThree();
        var change = two.askWithoutOther();
        two.writer.needs(1);
        done(change);
    }

    @Test
    void nothingWaitsWhereNoVotesAreCounted() throws Exception {
        var two = twoOfThree();
        var change = two.askWithoutOther();
        two.writer.uncounted();
        done(change);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPendingChangeIsAcknowledgedWhenTheOtherMemberReturnsOrIsNotNeeded(boolean back) throws Exception {
        var two = twoOfThree();
        medium.slow(true);
        var change = two.writer.tree.mkdir("under way");
        two.writer.until(node -> node.store.has("under way"));
        two.loseOther();
        medium.slow(false);
        medium.awaitIdle();
        assertThat(change).isNotDone();
        if (back) {
            two.other.join();
        } else {
            two.writer.needs(1);
        }
        done(change);
    }

    /** The others run corosync and nothing on it. */
    @Test
    void theFirstTreeInARingWaitsForNoOther() throws Exception {
        var first = nodes.load(1, new FakeStore())
                .configured(3)
                .ring(1, 2, 3)
                .needs(2)
                .join();
        done(first.tree.mkdir("d"));
    }

    private Two twoOfThree() throws InterruptedException {
        var two = new Two(nodes.load(1, FakeStore.established()), nodes.load(2, FakeStore.established()));
        for (var node : List.of(two.writer, two.other)) {
            node.configured(3).ring(1, 2).needs(2).join();
        }
        two.writer.until(TestNode::isOfMajority);
        two.other.until(TestNode::isOfMajority);
        return two;
    }

    private record Two(TestNode writer, TestNode other) {
        /** The other leaves the group and keeps its vote. */
        void loseOther() throws InterruptedException {
            other.unbind();
            writer.until(node -> node.tree.status().members().size() == 1);
            assertThat(writer.tree.status().phase()).startsWith("waiting for the file system of node 2");
        }

        CompletableFuture<Long> askWithoutOther() throws InterruptedException {
            loseOther();
            var change = writer.tree.mkdir("d");
            assertThat(change).isNotDone();
            return change;
        }
    }
}
