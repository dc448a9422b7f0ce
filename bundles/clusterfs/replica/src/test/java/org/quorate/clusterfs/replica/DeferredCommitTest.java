package org.quorate.clusterfs.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.SetTime;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Trees;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;

/** Temporary content, and the release and renewal of a lock, wait for no disk. That weakens nothing for other files and for granted locks. */
class DeferredCommitTest {
    private static final String LOCK = "priv/lock/file-a_cfg";
    private static final String TEMPORARY = "a.cfg.tmp.4711";

    private static SimulatedGroup cluster(int... ids) {
        return prepared(SimulatedGroup.of(ids).configured().start());
    }

    private static SimulatedGroup prepared(SimulatedGroup group) {
        apply(group, 1, new Mkdir("priv"), new Mkdir("priv/lock"));
        put(group, 1, "a.cfg", "old");
        return group;
    }

    private static Write write(String path, String text) {
        return new Write(path, 0, text.getBytes(UTF_8));
    }

    private static boolean isAcknowledged(SimulatedGroup group, int node, Change change) {
        var asked = group.node(node).ask(change);
        group.settle();
        return asked.acknowledged();
    }

    @Test
    void onlyTheLockAndTheRenameOfAnUpdateWaitForDisks() {
        var group = cluster(1, 2, 3);
        apply(group, 1, new Mkdir(LOCK), new Create("priv/lock/file"));
        group.nodes.values().forEach(node -> node.stalled = true);

        assertThat(isAcknowledged(group, 1, new Create(TEMPORARY))).isTrue();
        assertThat(isAcknowledged(group, 1, write(TEMPORARY, "new"))).isTrue();
        assertThat(isAcknowledged(group, 1, new SetTime(LOCK, Integer.MAX_VALUE)))
                .isTrue();
        assertThat(isAcknowledged(group, 1, new Delete(LOCK))).isTrue();

        assertThat(isAcknowledged(group, 1, new Mkdir(LOCK))).isFalse();
        assertThat(isAcknowledged(group, 1, new Rename(TEMPORARY, "a.cfg"))).isFalse();
        assertThat(isAcknowledged(group, 1, write("a.cfg", "final"))).isFalse();
        assertThat(isAcknowledged(group, 1, new Delete("priv/lock/file"))).isFalse();
    }

    @Test
    void aNodeThatIsAloneStoresTheReleaseOfALock() {
        var group = cluster(1);
        apply(group, 1, new Mkdir(LOCK));
        group.node(1).stalled = true;
        assertThat(isAcknowledged(group, 1, new Delete(LOCK))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aSmallGroupRepliesOnlyToTheWriter(int size) {
        var group = cluster(IntStream.rangeClosed(1, size).toArray());
        group.nodes.values().forEach(node -> node.sent.clear());
        assertThat(isAcknowledged(group, 2, new Mkdir(LOCK))).isTrue();
        assertThat(group.pass(3).nodes.values()).flatMap(node -> node.sent).isEmpty();
    }

    /** Each member records how much of the others' branches it has, so that a restored node does not replay that again. */
    @Test
    void aGroupWithoutAMajorityAnnouncesWhatItStores() {
        var group = cluster(1, 2, 3, 4, 5);
        group.parts(0, 0, 1, 1, 1);
        group.forceQuorum(1, 2);
        apply(group.pass(10), 1, new Mkdir("rescue"));
        assertThat(group.node(1).sent.getLast())
                .isInstanceOfSatisfying(
                        Frame.Stored.class,
                        report -> assertThat(report.version())
                                .isEqualTo(group.node(1).tree().version()));
    }

    @Test
    void thePreviousReleaseGetsAnnouncementsForAllThatItAwaits() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(3).withoutEvidence = true;
        apply(prepared(group.start()), 3, new Mkdir(LOCK), new Create(TEMPORARY));
        for (var change : List.of(write(TEMPORARY, "new"), new Delete(LOCK))) {
            apply(group, 3, change);
            assertThat(group.node(1).sent.getLast())
                    .isInstanceOfSatisfying(
                            Frame.Stored.class,
                            report -> assertThat(report.version())
                                    .isEqualTo(group.agreed().version()));
        }
    }

    /** The absent node would expire the lock early if the others lost the renewal in a crash. */
    @Test
    void aRenewalIsStoredWhileANodeIsAbsent() {
        var group = cluster(1, 2, 3);
        apply(group, 3, new Mkdir(LOCK));
        group.parts(0, 1, 1);
        group.pass(100).node(2).stalled = true;
        assertThat(isAcknowledged(group, 3, new SetTime(LOCK, Integer.MAX_VALUE)))
                .isFalse();
    }

    @Test
    void theReturnOfAMinorityDoesNotDelayTheExpiryOfALock() {
        var group = cluster(1, 2).twoNode().settle();
        apply(group, 2, new Mkdir(LOCK));
        group.node(2).crash();
        group.pass(100).node(2).start();
        askForRemoval(group.pass(21));
        assertThat(group.node(1).tree().find(LOCK)).isNull();
    }

    private static void askForRemoval(SimulatedGroup group) {
        var checksum = Trees.find(group.node(1).tree(), LOCK).checksum();
        group.inject(group.node(2), OperationCodec.encode(new Operation.RequestUnlock(checksum, LOCK), 1, 99));
        group.settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {TEMPORARY, ".put-1"})
    void aRenameThatIsUnderWayDoesNotPublishTheEmptyFileOfTheWinner(String temporary) {
        var group = cluster(1, 2, 3);
        var writer = group.node(3);
        apply(group, 3, new Create(temporary));
        writer.part = 1; // cut off, which it does not know yet
        assertThat(isAcknowledged(group, 3, write(temporary, "new"))).isTrue();
        var rename = writer.ask(new Rename(temporary, "a.cfg"));
        var queued = writer.outbox.remove();
        group.reconfigure();
        put(group.settle(), 1, "other", "majority");

        group.parts(0, 0, 0);
        writer.outbox.add(queued);
        group.order(writer);

        assertThat(files(group.pass(10).agreed())).containsEntry("a.cfg", "old");
        assertThat(rename.done).isTrue();
        assertThat(rename.acknowledged()).isFalse();
    }

    @Test
    void aRenameSucceedsWhileANodeReturnsThatNeverHadTheFile() {
        var group = cluster(1, 2, 3);
        group.node(2).crash();
        apply(group.settle(), 3, new Create(TEMPORARY), write(TEMPORARY, "new"));
        var rename = group.node(3).ask(new Rename(TEMPORARY, "a.cfg"));
        group.node(2).start();
        assertThat(files(group.settle().agreed())).containsEntry("a.cfg", "new");
        assertThat(rename.acknowledged()).isTrue();
    }
}
