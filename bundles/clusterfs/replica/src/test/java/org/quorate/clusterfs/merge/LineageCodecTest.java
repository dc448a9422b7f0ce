package org.quorate.clusterfs.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.merge.Lineage.Standing;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Names;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;

class LineageCodecTest {
    private static final String NOT_UTF8 = Names.decode(new byte[] {'n', (byte) 0xE4});

    private static final Provenance PROVENANCE = new Provenance(Provenance.Origin.CLUSTER, 3, List.of(2L))
            .with(BranchLog.EMPTY.with(new BranchLog.Segment(-7, 1, 2, false)))
            .with(new Attendance(Set.of(2), Set.of(3), Set.of(4), Set.of(1, 2), 1000))
            .with(new AgentRun(2, 900, 800));

    private final Tree base = Trees.after(new Mkdir("dir"), new Create(NOT_UTF8));
    private final Tree own = Trees.after(base, new Write(NOT_UTF8, 0, new byte[] {1}), new Create("both"));
    private final Tree winner = Trees.after(base.inRing(8), new Mkdir("both"));
    private final Branch branch = Branch.from(base).joinedBy(List.of(2), base.version(), 1000);
    private final Merge merge = new Defeat(
                    1,
                    own,
                    PROVENANCE.confirmed(),
                    branch,
                    false,
                    winner,
                    PROVENANCE.confirmed(),
                    Set.of(3),
                    ForeignHa.NONE)
            .merge();
    private final Lineage lineage = new Lineage(
            Standing.MIXED,
            Set.of(2),
            Branch.from(winner),
            List.of(merge),
            new Lineage.Takeover(own.index().summary().digest(), branch, merge.id(), Provenance.UNKNOWN, null),
            PROVENANCE,
            new Lineage.Affiliation(new Cluster("test", Map.of("n1", 1)), "test"),
            5);

    @Test
    void everyPartIsReadBack() throws MalformedException {
        var bytes = LineageCodec.encode(lineage);
        var read = LineageCodec.decode(bytes);
        assertThat(LineageCodec.encode(read)).isEqualTo(bytes);
        assertThat(read.provenance()).isEqualTo(PROVENANCE);
        assertThat(read.affiliation()).isEqualTo(lineage.affiliation());
        assertThat(read.merges().getFirst().edits())
                .extracting(Merge.Edit::path)
                .containsExactly(NOT_UTF8);
        assertThat(read.merges().getFirst().conflicts())
                .extracting(Conflict::path)
                .containsExactly("both");
    }

    @Test
    void everyFlippedBitAndEveryTruncationIsRefused() {
        var bytes = LineageCodec.encode(lineage);
        for (int at = 0; at < bytes.length; at++) {
            var flipped = bytes.clone();
            flipped[at] ^= 4;
            var truncated = Arrays.copyOf(bytes, at);
            assertThatThrownBy(() -> LineageCodec.decode(flipped)).isInstanceOf(MalformedException.class);
            assertThatThrownBy(() -> LineageCodec.decode(truncated)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aTakeoverThatDidNotReachTheDiskIsUndone() {
        var resumed = Lineage.resume(lineage, own.version(), own);
        assertThat(resumed.merges()).isEmpty();
        assertThat(Objects.requireNonNull(resumed.branch()).base().version()).isEqualTo(base.version());
        assertThat(Lineage.resume(lineage, own.version(), winner).merges()).containsExactly(merge);
    }

    @Test
    void anOlderDatabaseDoesNotInheritTheRecordsOfTheLastSurvivor() {
        var stored = lineage.withTakeover(null).with((Branch) null);
        assertThat(Lineage.resume(stored, own.version(), own).provenance().attendance())
                .isEqualTo(PROVENANCE.attendance());
        var resumed = Lineage.resume(stored, own.version(), base).provenance();
        assertThat(resumed.attendance()).isEqualTo(Attendance.UNKNOWN);
        assertThat(resumed.branches()).isEqualTo(BranchLog.EMPTY);
    }

    @Test
    void aHomeOfTheFirstReleaseIsEstablishedIfItsVersionWasRaised() {
        assertThat(Lineage.resume(null, winner.version(), winner).standing()).isEqualTo(Standing.ESTABLISHED);
        assertThat(Lineage.resume(null, own.version(), own).standing()).isEqualTo(Standing.MIXED);
        assertThat(Lineage.resume(null, 0, winner).standing()).isEqualTo(Standing.NEW);
    }
}
