package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.quorum.Abstention;

/** A vote stands for a tree: when a node casts it, and what others may do by it. */
@Timeout(300)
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
                .startsWith("its tree is an old copy, of version ");

        nodes.load(1, first.store).join();
        again.until(node -> node.abstentions.isEmpty());
        assertThat(again.text("b")).isEqualTo("2");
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
}
