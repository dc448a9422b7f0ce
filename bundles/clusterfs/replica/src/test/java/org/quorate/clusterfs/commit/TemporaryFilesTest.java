package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.tree.Trees.text;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.Truncate;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Dialect;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;

/** A temporary file is incomplete from the loss of this node's content until it is written again, and at no other time. */
class TemporaryFilesTest {
    private static final int SELF = 1;
    private static final int OTHER = 2;
    private static final String FILE = "a.tmp.1";

    private final TemporaryFiles files = new TemporaryFiles(Map.of(), Tree.empty());
    private Tree tree = Tree.empty();

    /** The copy of the other nodes, which has only the first piece. */
    private Tree separated = tree;

    @BeforeEach
    void writeTwoPieces() {
        apply(SELF, new Create(FILE), new Write(FILE, 0, text("one")));
        separated = tree;
        apply(SELF, new Write(FILE, 3, text("two")));
    }

    private void apply(int node, Change... changes) {
        for (var change : changes) {
            var applied = tree.apply(change, node, 1, Dialect.QUORATE);
            tree = applied.after();
            files.made(new ReplicaEffect.Made(node == SELF, 1, change, applied, Guarantee.APPLIED));
        }
    }

    private void put(int node, String content) {
        apply(node, new Create(".put-1"), new Write(".put-1", 0, text(content)), new Rename(".put-1", FILE));
    }

    private void adopt(Tree copy, Change... ofOtherNode) {
        var after = copy;
        for (var change : ofOtherNode) {
            after = after.apply(change, OTHER, 1, Dialect.QUORATE).after();
        }
        files.replaced(new ReplicaEffect.Replaced(tree, after, only(after, tree), only(tree, after), true), SELF);
        tree = after;
    }

    private static List<Entry> only(Tree in, Tree notIn) {
        return Trees.rows(in).stream()
                .filter(entry -> entry.inode() != 0 && !entry.equals(notIn.entry(entry.inode())))
                .toList();
    }

    @Test
    void aCopyWithoutTheLastPieceMakesTheFileIncomplete() {
        adopt(separated);
        assertThat(files.isIncomplete(FILE)).isTrue();
    }

    @Test
    void soItDoesAfterARenameThatOnlyThisNodeHasApplied() {
        apply(SELF, new Rename(FILE, "a"));
        adopt(separated);
        assertThat(files.isIncomplete(FILE)).isTrue();
    }

    @Test
    void aRenameCanBeRepeatedIfAllContentHasArrived() {
        var whole = tree;
        apply(SELF, new Rename(FILE, "a"));
        adopt(whole);
        assertThat(files.isIncomplete(FILE)).isFalse();
    }

    @Test
    void aLaterChangeByAnotherNodeIsNoLoss() {
        adopt(tree, new Write(FILE, 0, text("edited")));
        assertThat(files.isIncomplete(FILE)).isFalse();
    }

    @Test
    void aFileThatAnotherNodeCreatesAgainIsComplete() {
        adopt(tree, new Delete(FILE));
        apply(OTHER, new Create(FILE));
        assertThat(files.isIncomplete(FILE)).isFalse();
    }

    @Test
    void soItIsIfThisNodeWasAbsentThen() {
        adopt(separated);
        adopt(tree, new Delete(FILE), new Create(FILE));
        assertThat(files.isIncomplete(FILE)).isFalse();
    }

    @Test
    void aMergeThatRestoresTheContentCompletesTheFile() {
        adopt(separated);
        put(SELF, "onetwo");
        assertThat(files.isIncomplete(FILE)).isFalse();
    }

    @Test
    void aMergeThatOverwritesALaterPieceDoesNot() {
        adopt(separated);
        apply(SELF, new Write(FILE, 6, text("three")));
        put(SELF, "onetwo");
        assertThat(files.isIncomplete(FILE)).isTrue();
    }

    @Test
    void aFileThatIsEmptiedBeginsAnew() {
        adopt(separated);
        apply(SELF, new Write(FILE, 6, text("three")), new Truncate(FILE, 0));
        assertThat(files.isIncomplete(FILE)).isFalse();
    }
}
