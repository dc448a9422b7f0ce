package org.quorate.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change;
import org.quorate.simulator.Plan;
import org.quorate.simulator.Simulator;
import org.quorate.simulator.world.World;

/** Corner cases of the protocol, by name. The invariants are checked all the while: a violation is an exception. */
@Tag("slow")
class ScenarioTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 16})
    void nodesThatStartTogetherFormOneRing(int nodes) {
        var cluster = Cluster.of(nodes).start();
        cluster.advanceMillis(5L * cluster.world.setting().tokenMillis() + 2000);
        assertThat(cluster.world.nodes()).allSatisfy(node -> {
            assertThat(node.members()).hasSize(nodes);
            assertThat(node.isQuorate()).isTrue();
        });
    }

    /** A rotation of five nodes takes 0.6 ms: in 3 ms the token is lost on the link for certain. */
    @ParameterizedTest
    @CsvSource({"1, 2", "2, 3", "3, 4", "4, 5", "5, 1"})
    void aTokenThatIsLostAtAnyPositionIsSentAgain(int from, int to) {
        var cluster = Cluster.of(5, World.SECOND / 100).start();
        cluster.advanceMillis(5000);
        int rings = cluster.rings();
        for (int i = 0; i < (Boolean.getBoolean("quorate.long") ? 20 : 3); i++) {
            cluster.link(from, to).cuts++;
            cluster.advanceMillis(3);
            cluster.link(from, to).cuts--;
            cluster.advanceMillis(2000);
        }
        assertThat(cluster.rings()).as("no change of membership").isEqualTo(rings);
        assertThat(cluster.isOneRing(1, 2, 3, 4, 5)).isTrue();
    }

    /** The ring forms within its first milliseconds; each of them is lost on one link after the other. */
    @ParameterizedTest
    @CsvSource({"1, 2", "2, 3", "3, 1", "2, 1", "3, 2", "1, 3"})
    void aRingFormsThoughFramesOfItsFormationAreLost(int from, int to) {
        for (int millis = 0; millis < 60; millis++) {
            var cluster = Cluster.of(3).start();
            cluster.advanceMillis(millis);
            cluster.link(from, to).cuts++;
            cluster.advanceMillis(1);
            cluster.link(from, to).cuts--;
            cluster.advanceMillis(5 * 3650 + 2000);
            assertThat(cluster.isOneRing(1, 2, 3))
                    .as("lost after %d ms", millis)
                    .isTrue();
        }
    }

    @Test
    void survivorsFormARingWithoutTheNodeThatDied() {
        var cluster = Cluster.of(3).start();
        cluster.advanceMillis(3000);
        cluster.node(2).crash();
        cluster.advanceMillis(cluster.detectionMillis());
        assertThat(cluster.isOneRing(1, 3)).isTrue();
    }

    @Test
    void ofTwoHalvesNoneIsQuorateAndOfTwoPartsOne() {
        var cluster = Cluster.of(5).start();
        cluster.advanceMillis(3000);
        for (int a : new int[] {1, 2}) {
            for (int b : new int[] {3, 4, 5}) {
                cluster.cut(a, b);
            }
        }
        cluster.advanceMillis(2 * cluster.detectionMillis());
        assertThat(cluster.isOneRing(1, 2)).isTrue();
        assertThat(cluster.isOneRing(3, 4, 5)).isTrue();
        assertThat(cluster.node(1).isQuorate()).isFalse();
        assertThat(cluster.node(3).isQuorate()).isTrue();
        cluster.cut(3, 5);
        cluster.cut(4, 5);
        cluster.advanceMillis(2 * cluster.detectionMillis());
        assertThat(cluster.world.nodes()).noneMatch(node -> node.isQuorate());
    }

    @Test
    void partsThatWereCutFindEachOtherAgain() {
        var cluster = Cluster.of(3).start();
        cluster.advanceMillis(3000);
        cluster.cut(1, 3);
        cluster.cut(2, 3);
        cluster.advanceMillis(2 * cluster.detectionMillis());
        assertThat(cluster.isOneRing(1, 2)).isTrue();
        assertThat(cluster.isOneRing(3)).isTrue();
        cluster.join(1, 3);
        cluster.join(2, 3);
        cluster.advanceMillis(5 * 3650 + 2000);
        assertThat(cluster.isOneRing(1, 2, 3)).isTrue();
    }

    /** First one hears the other, which does not answer, then the other way round. */
    @Test
    void twoNodesOfWhichEachTookTheOtherForDeafFindEachOtherAtOnceWhenBothHear() {
        var cluster = Cluster.of(2).start();
        cluster.advanceMillis(3000);
        cluster.cut(1, 2);
        cluster.advanceMillis(15_000);
        cluster.link(2, 1).cuts--;
        cluster.advanceMillis(15_000);
        cluster.link(2, 1).cuts++;
        cluster.link(1, 2).cuts--;
        cluster.advanceMillis(15_000);
        assertThat(cluster.isOneRing(1)).isTrue();
        assertThat(cluster.isOneRing(2)).isTrue();
        cluster.link(2, 1).cuts--;
        cluster.advanceMillis(1000);
        assertThat(cluster.isOneRing(1, 2)).isTrue();
    }

    /** When the consensus timeout of 5940 ms is over, 1 and 5 have given each other up, and so have 2 and 4. */
    @Test
    void aSearchInWhichNodesGaveEachOtherUpTakesSidesAndEndsSoon() {
        var cluster = Cluster.of(5);
        cluster.cut(1, 5);
        cluster.cut(2, 4);
        cluster.start();
        cluster.advanceMillis(6040);
        cluster.join(1, 5);
        cluster.join(2, 4);
        cluster.advanceMillis(1000);
        assertThat(cluster.isOneRing(1, 2, 3, 4, 5)).isTrue();
    }

    @Test
    void aNodeThatStoodStillComesBackAndBelievesNothingOld() {
        var cluster = Cluster.of(3, World.SECOND / 5).start();
        cluster.advanceMillis(3000);
        cluster.node(2).pause(30_000 * Cluster.MILLIS);
        cluster.advanceMillis(2 * cluster.detectionMillis());
        assertThat(cluster.isOneRing(1, 3)).isTrue();
        cluster.advanceMillis(30_000);
        assertThat(cluster.isOneRing(1, 2, 3)).isTrue();
    }

    @Test
    void aRepresentativeThatRestartsAtOnceNeverFormsARingOfTheSameId() {
        var cluster = Cluster.of(3).start();
        cluster.advanceMillis(3000);
        for (int i = 0; i < 20; i++) {
            cluster.node(1).crash();
            cluster.node(1).startLater(i * Cluster.MILLIS);
            cluster.advanceMillis(700L * i);
        }
        cluster.advanceMillis(5 * 3650 + 2000);
        assertThat(cluster.isOneRing(1, 2, 3)).isTrue();
    }

    @Test
    void aNodeThatSaysGoodbyeIsMissedAtOnceAndOnlyOnce() {
        var cluster = Cluster.of(3).start();
        cluster.advanceMillis(3000);
        int rings = cluster.node(1).rings();
        cluster.node(3).leave();
        cluster.advanceMillis(300);
        assertThat(cluster.isOneRing(1, 2)).isTrue();
        cluster.advanceMillis(20_000);
        assertThat(cluster.node(1).rings()).isEqualTo(rings + 1);
    }

    /** A lost packet is asked for on the fifth visit after it is missed; visits of an idle ring are 685 ms apart. */
    @Test
    void aHoleOnAnIdleRingIsFilled() {
        var cluster = Cluster.of(3).start();
        cluster.advanceMillis(30_000);
        cluster.link(1, 3).loss = 1_000_000;
        cluster.advanceMillis(5000);
        cluster.link(1, 3).loss = 0;
        cluster.advanceMillis(20_000);
        assertThat(cluster.isOneRing(1, 2, 3)).isTrue();
    }

    @Test
    void aNodeThatNeverReceivesLargePacketsExcludesItselfAndTheOthersGoOn() {
        var cluster = Cluster.of(3, World.SECOND / 5).start();
        cluster.advanceMillis(3000);
        cluster.link(1, 3).narrow++;
        cluster.link(2, 3).narrow++;
        cluster.advanceMillis(60_000);
        cluster.link(1, 3).narrow--;
        cluster.link(2, 3).narrow--;
        cluster.advanceMillis(5 * 3650 + 2000);
        assertThat(cluster.isOneRing(1, 2, 3)).isTrue();
    }

    /** Node 1 has the token, and nobody hears it: its ring has ordered fifty changes that only it has. */
    @Test
    void whatAMajorityHasWrittenStaysWhenANodeWithMoreChangesComesBack() {
        var cluster = Cluster.of(5).startWithoutLoad();
        cluster.advanceMillis(10_000);
        for (int other = 2; other <= 5; other++) {
            cluster.link(1, other).cuts++;
        }
        for (int i = 0; i < 50; i++) {
            cluster.node(1).tree().ask(new Change.Create("lone" + i), -1);
        }
        cluster.node(1).afterRequest();
        cluster.advanceMillis(2000);
        assertThat(cluster.tree(1).find("lone49")).isNotNull();
        assertThat(cluster.tree(2).find("lone0")).isNull();
        for (int other = 2; other <= 5; other++) {
            cluster.link(other, 1).cuts++;
        }
        cluster.advanceMillis(2 * cluster.detectionMillis());
        cluster.create(2, "kept");
        assertThat(cluster.tree(5).find("kept")).isNotNull();
        for (int other = 2; other <= 5; other++) {
            cluster.join(1, other);
        }
        cluster.advanceMillis(2 * cluster.detectionMillis());
        for (int id = 1; id <= 5; id++) {
            assertThat(cluster.tree(id).find("kept")).as("on node %d", id).isNotNull();
            assertThat(cluster.tree(id).find("lone0")).as("on node %d", id).isNull();
        }
    }

    /** The others have an old copy and an old tree. With the vote of the third they are a majority, before they know what it has. */
    @Test
    void whatOnlyOneNodeStillHasIsKeptThoughItsTreeIsReadAfterItsRingIsUp() {
        var cluster = Cluster.of(3).startWithoutLoad();
        cluster.advanceMillis(10_000);
        var copy = cluster.node(2).disk().copy();
        cluster.node(3).crash();
        cluster.advanceMillis(2 * cluster.detectionMillis());
        cluster.create(1, "kept");
        assertThat(cluster.tree(2).find("kept")).isNotNull();

        cluster.node(1).crash();
        cluster.node(2).crash();
        cluster.node(2).disk().restore(copy);
        cluster.world.judge().diskChanged(cluster.node(2));
        cluster.node(2).startLater(0);
        cluster.node(3).startLater(0);
        cluster.advanceMillis(20_000);
        cluster.node(1).disk().slow(true);
        cluster.node(1).startLater(0);
        cluster.advanceMillis(30_000);
        for (int id = 1; id <= 3; id++) {
            assertThat(cluster.tree(id).find("kept")).as("on node %d", id).isNotNull();
        }
    }

    /** Votes are counted when a ring forms, and a join waits until it has: between the two the others could go on without its tree. */
    @Test
    void aNodeThatComesBackDoesNotVoteBeforeItsJoinIsInTheOrder() {
        var cluster = Cluster.of(3).startWithoutLoad();
        cluster.advanceMillis(10_000);
        var node = cluster.node(1);
        node.crash();
        cluster.advanceMillis(2 * cluster.detectionMillis());
        node.startLater(0);
        cluster.stepUntil(node::isAlive);
        node.pause(10_000 * Cluster.MILLIS); // its tree is read before it has a ring
        cluster.stepUntil(() -> !node.members().isEmpty()
                && node.executive().isSynchronised()
                && node.count().totalVotes() > 0);
        assertThat(Objects.requireNonNull(node.tree().replica()).members()).isNotEmpty();
    }

    /** Node 2 is quorate by the vote of node 1, whose store has failed. Nodes 1 and 3 are the next majority. */
    @Test
    void nothingIsWrittenByTheVoteOfANodeThatIsOutOfTheGroup() {
        var cluster = withOneTreeAndTwoVotes();
        cluster.create(2, "alone");
        boolean made = cluster.tree(2).find("alone") != null;

        cluster.node(2).crash();
        cluster.node(1).crash();
        cluster.node(1).disk().full(false);
        cluster.node(1).startLater(0);
        cluster.node(3).startLater(0);
        cluster.advanceMillis(30_000);
        cluster.node(2).startLater(0);
        cluster.advanceMillis(30_000);
        assertThat(cluster.tree(2).find("alone") != null)
                .as("kept, if it was made")
                .isEqualTo(made);
    }

    @Test
    void whatWaitedForEnoughTreesIsWrittenWhenAnotherComes() {
        var cluster = withOneTreeAndTwoVotes();
        cluster.create(2, "held");
        assertThat(cluster.tree(2).find("held")).isNull();
        cluster.node(3).startLater(0);
        cluster.advanceMillis(8000);
        assertThat(cluster.tree(3).find("held")).isNotNull();
    }

    private static Cluster withOneTreeAndTwoVotes() {
        var cluster = Cluster.of(3).startWithoutLoad();
        cluster.advanceMillis(10_000);
        cluster.node(1).disk().full(true);
        cluster.create(2, "too much");
        cluster.node(3).crash();
        cluster.advanceMillis(2 * cluster.detectionMillis());
        assertThat(cluster.node(1).tree().isBroken()).isTrue();
        assertThat(cluster.node(2).isQuorate()).isTrue();
        return cluster;
    }

    @Test
    void anIdleRingStaysOneRingForAnHour() {
        var cluster = Cluster.of(3).startWithoutLoad();
        cluster.advanceMillis(3000);
        int rings = cluster.rings();
        cluster.advanceMillis(3_600_000);
        assertThat(cluster.rings()).isEqualTo(rings);
    }

    /** Seeds that showed a defect once, with the length that they had then. */
    @ParameterizedTest
    @MethodSource("found")
    @Tag("regression")
    void seedsThatShowedADefectShowItNoMore(long seed) {
        assertThat(Simulator.run(Plan.of(seed, 60)).failure()).isEmpty();
    }

    /** Two tokens in one ring; a synchronisation that stood still; a node that gave itself up; rings without end. */
    static LongStream found() {
        return LongStream.of(271, 364, 776, 717, 212, 248, 262, 343, 356, 523, 623, 626, 782, 790, 964, 981);
    }
}
