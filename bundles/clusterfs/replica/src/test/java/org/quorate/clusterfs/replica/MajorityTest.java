package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;
import org.quorate.clusterfs.wire.Bytes;

/** What a majority has made wins, however many changes somebody else has. */
class MajorityTest {
    @Test
    void theVersionTellsTheRingInWhichAMajorityMadeTheChange() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        long ring = Tree.ring(group.agreed().version());
        assertThat(ring).isPositive();
        group.node(1).ask(new Create("x"));
        assertThat(group.settle().agreed().version()).isEqualTo(ring * 1_000_000_000L + 1);
    }

    @Test
    void aNodeThatWasCutOffWithChangesThatNobodyElseGotDoesNotWin() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        onlyOne(group, 20);
        assertThat(cutOffAndBack(group).find("kept")).isNotNull();
        assertThat(group.agreed().find("lone0")).isNull();
    }

    /** As pmxcfs does it: the tree with more changes wins. Its members could not follow another rule. */
    @Test
    void withPmxcfsInTheGroupTheHighestVersionWinsAndTheOthersMerge() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured();
        group.node(3).original = true;
        group.start();
        onlyOne(group, 20);
        assertThat(cutOffAndBack(group).find("lone0")).isNotNull();
        assertThat(group.agreed().find("kept")).isNotNull();
    }

    /** Delivered to it by a ring that ended before the others had them. */
    private static void onlyOne(SimulatedGroup group, int changes) {
        for (int i = 0; i < changes; i++) {
            var message = Bytes.join(SimulatedGroup.change(new Create("lone" + i), i));
            group.node(1).inbox.add(new ReplicaEvent.Delivered(group.node(1).member, message));
        }
        group.settle();
        assertThat(group.node(1).tree().find("lone0")).isNotNull();
    }

    private static Tree cutOffAndBack(SimulatedGroup group) {
        group.parts(0, 1, 1, 1, 1);
        group.settle();
        var asked = group.node(2).ask(new Create("kept"));
        group.settle();
        assertThat(asked.acknowledged()).isTrue();
        group.parts(0, 0, 0, 0, 0);
        return group.settle().agreed();
    }

    @Test
    void aNodeThatStartsFirstDoesNotRaiseItsVersion() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(2).store(Trees.after(new Create("a"), new Create("b")));
        group.node(1).start();
        group.settle();
        assertThat(Tree.ring(group.node(1).tree().version())).isZero();
        group.start();
        assertThat(group.agreed().find("b")).isNotNull();
    }

    @Test
    void aDepartureNeedsNoRound() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        int rounds = group.node(2).rounds;
        group.node(1).crash();
        group.settle();
        group.node(5).crash();
        var asked = group.node(3).ask(new Create("x"));
        assertThat(group.settle().agreed().find("x")).isNotNull();
        assertThat(asked.acknowledged()).isTrue();
        assertThat(group.node(2).rounds).isEqualTo(rounds);
        group.node(1).start();
        assertThat(group.settle().agreed().find("x")).isNotNull();
        assertThat(group.node(2).rounds).isGreaterThan(rounds);
    }

    @Test
    void withPmxcfsADepartureNeedsARound() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(2).original = true;
        group.start();
        int rounds = group.node(2).rounds;
        group.node(1).crash();
        group.settle().agreed();
        assertThat(group.node(2).rounds).isGreaterThan(rounds);
        assertThat(group.node(3).rounds).isGreaterThan(rounds);
    }
}
