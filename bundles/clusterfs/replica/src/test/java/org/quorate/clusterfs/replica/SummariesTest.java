package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;

/** Whose index is sent in a round, and what becomes of a round in which one is missing. */
class SummariesTest {
    private static final Tree OLDER =
            Trees.after(new Create("corosync.conf"), new Create("gone"), new Create("changed"));
    private static final Tree NEWER = Trees.after(
            new Create("corosync.conf"),
            new Create("gone"),
            new Create("changed"),
            new Delete("gone"),
            new Write("changed", 0, Trees.text("content")),
            new Create("new"));

    @Test
    void membersWithTheSameTreeSendNoIndex() {
        var group = having(NEWER, NEWER, NEWER).settle();
        assertThat(states(group)).containsExactly(0, 0, 0);
        assertThat(group.agreed().index()).isEqualTo(NEWER.index());
    }

    @Test
    void ofEachTreeThatIsNotTheLeadersOneIndexIsSent() {
        var group = having(OLDER, NEWER, OLDER, Tree.empty(), NEWER).settle();
        assertThat(states(group)).containsExactly(1, 0, 0, 1, 0);
        assertThat(group.agreed().index()).isEqualTo(NEWER.index());
    }

    @Test
    void anOlderCopyReceivesChangesAndDeletions() {
        var group = having(NEWER, OLDER);
        var bundle = (Frame.Bundle) frame(next(group, 1, Frame.Bundle.class::isInstance));
        assertThat(bundle.entries()).map(Entry::name).containsExactly("", "changed", "new");
        group.settle();
        assertThat(group.node(2).tree().children(0))
                .map(Entry::name)
                .containsExactly("changed", "corosync.conf", "new");
    }

    @Test
    void pmxcfsReceivesTheStatesOfAllMembers() {
        var group = having(NEWER, NEWER, NEWER);
        group.node(3).original = true;
        assertThat(states(group.settle())).containsExactly(1, 1, 1);
        assertThat(group.agreed().index()).isEqualTo(NEWER.index());
    }

    @Test
    void membersAdoptTheCopyOfPmxcfsByItsIndex() {
        var group = having(OLDER, Tree.empty(), NEWER);
        group.node(3).original = true;
        assertThat(group.settle().agreed().index()).isEqualTo(NEWER.index());
        assertThat(group.node(1).reports).isEmpty();
    }

    @Test
    void aMemberThatSendsOnlyASummaryIsLeftBehindAfterTheSecondRound() {
        var group = having(NEWER, NEWER, OLDER);
        var state = next(group, 3, Frame.State.class::isInstance);
        group.node(3).outbox.remove(state);
        group.node(3).deaf = true;
        group.settle();
        assertThat(group.node(1).replica.text()).isEqualTo("waiting for the state of node 3");
        group.pass(61);
        assertThat(group.node(1).replica.mode()).isEqualTo(Mode.SYNCED);
        assertThat(group.node(1).reports).anyMatch(line -> line.contains("continues without [node 3]"));
        group.node(3).deaf = false;
        assertThat(group.pass(10).agreed().index()).isEqualTo(NEWER.index());
    }

    /** The state of node 3 is asked for by the summary of node 2, which comes just before the round begins again. */
    @Test
    void aMemberThatIsLateDoesNotMakeAnotherCountAsSilent() {
        var group = having(NEWER, NEWER, OLDER);
        var late = next(group, 2, Frame.Summary.class::isInstance);
        group.node(2).outbox.remove(late);
        group.settle().pass(29);
        group.tick();
        group.inject(group.node(2), late);
        group.order(group.node(2));
        group.order(group.node(1));
        assertThat(group.settle().agreed().index()).isEqualTo(NEWER.index());
        assertThat(group.log).anyMatch(line -> line.contains("restarting the synchronisation"));
        assertThat(group.log).noneMatch(line -> line.contains("continues without"));
    }

    @Test
    void entriesThatDoNotGiveTheLeadersTreeAreNotTakenOver() {
        var group = having(NEWER, OLDER);
        var bundle = next(group, 1, Frame.Bundle.class::isInstance);
        var epoch = ((Frame.Bundle) frame(bundle)).epoch();
        var complete = group.node(1).outbox.removeLast();
        var stale = Trees.find(OLDER, "changed");
        group.inject(group.node(1), FrameCodec.encode(new Frame.Update(1, epoch, stale)));
        group.inject(group.node(1), complete);
        group.settle();
        assertThat(group.node(2).reports).anyMatch(line -> line.contains("do not match the leader's index"));
        assertThat(group.node(2).tree().index()).isEqualTo(OLDER.index());
        assertThat(group.pass(10).agreed().index()).isEqualTo(NEWER.index());
    }

    @Test
    void anIndexThatComesInTwoMessagesCountsAsOne() {
        var group = having(NEWER, OLDER);
        var message = next(group, 2, Frame.State.class::isInstance);
        var state = (Frame.State) frame(message);
        var index = state.index();
        group.node(2).outbox.remove(message);
        group.inject(group.node(2), FrameCodec.encode(new Frame.StateHead(1, state.epoch(), Arrays.copyOf(index, 50))));
        group.inject(
                group.node(2),
                FrameCodec.encode(new Frame.State(1, state.epoch(), Arrays.copyOfRange(index, 50, index.length))));
        var bundle = (Frame.Bundle) frame(next(group, 1, Frame.Bundle.class::isInstance));
        assertThat(bundle.entries()).map(Entry::name).containsExactly("", "changed", "new");
        assertThat(group.settle().agreed().index()).isEqualTo(NEWER.index());
    }

    @Test
    void theIndexOfTheLargestTreeGoesInMessagesThatAGroupTakes() {
        var index = new byte[32 + 40 * Tree.MAX_ENTRIES];
        new Random(1).nextBytes(index);
        var frames = StateRound.frames(index, 1, new Epoch(1, 2, 3, 4));
        for (var frame : frames) {
            assertThat(Arrays.stream(FrameCodec.encode(frame))
                            .mapToInt(ByteBuffer::remaining)
                            .sum())
                    .isLessThanOrEqualTo(64 << 20);
        }
        var head = ((Frame.StateHead) frames.getFirst()).bytes();
        var rest = ((Frame.State) frames.getLast()).index();
        assertThat(Arrays.mismatch(index, head)).isEqualTo(head.length);
        assertThat(Arrays.mismatch(index, head.length, index.length, rest, 0, rest.length))
                .isNegative();
    }

    /** Nodes from 1 on, each by itself, so that one round follows for all. */
    private static SimulatedGroup having(Tree... trees) {
        int[] ids = IntStream.rangeClosed(1, trees.length).toArray();
        var group = SimulatedGroup.of(ids);
        for (int id : ids) {
            group.node(id).store(trees[id - 1]);
        }
        group.parts(ids);
        group.start();
        group.parts(new int[ids.length]);
        return group;
    }

    private static List<Integer> states(SimulatedGroup group) {
        return group.nodes.values().stream().map(node -> node.states).toList();
    }

    /** Goes on until a node has such a message to send. */
    private static ByteBuffer next(SimulatedGroup group, int id, Predicate<Frame> kind) {
        while (true) {
            for (var message : group.node(id).outbox) {
                if (kind.test(frame(message))) {
                    return message;
                }
            }
            assertThat(group.step()).as("%s", group).isTrue();
        }
    }

    private static Frame frame(ByteBuffer message) {
        try {
            return FrameCodec.decode(message);
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }
}
