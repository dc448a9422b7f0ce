package org.quorate.clusterfs.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Create;

class RingVersionsTest {
    @Test
    void changesOfALaterRingHaveHigherVersionsThanAllBefore() throws Exception {
        var tree = Trees.after(new Create("a")).inRing(424);
        assertThat(tree.version()).isEqualTo(424_000_000_000L);
        tree = Trees.after(tree, new Create("b"));
        assertThat(tree.version()).isEqualTo(424_000_000_001L);
        assertThat(Trees.find(tree, "b").inode()).isEqualTo(424_000_000_001L);
        assertThat(tree.inRing(424)).isSameAs(tree);
        assertThat(tree.inRing(428).version()).isEqualTo(428_000_000_000L);
        Trees.verify(tree.inRing(428));
    }

    @Test
    void whenTheNumbersOfRingsBeginAnewTheVersionsGoOn() {
        assertThat(Tree.empty().inRing(424).inRing(8).version()).isEqualTo(425_000_000_000L);
    }

    @Test
    void aRingWhoseNumberLeavesNoRoomChangesNothing() {
        var tree = Tree.empty().inRing(424);
        assertThat(tree.inRing(Long.MAX_VALUE)).isSameAs(tree);
        assertThat(tree.inRing(Tree.ring(Tree.MAX_VERSION))).isSameAs(tree);
    }
}
