package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;

class CapacityWarningTest {
    private final CapacityWarning capacity = new CapacityWarning(new Admission(10, 1000, 500));

    private static Tree with(Tree tree, Change... changes) {
        var next = tree;
        for (var change : List.of(changes)) {
            next = next.apply(change, 1, 1).after();
        }
        return next;
    }

    @Test
    void aTreeThatIsNearlyFullIsToldOfOnceUntilThereWasRoom() {
        var some = with(Tree.empty(), new Change.Create("f"), new Change.Write("f", 0, new byte[799]));
        assertThat(capacity.news(some)).isEmpty();
        var full = with(some, new Change.Write("f", 0, new byte[800]));
        assertThat(capacity.news(full))
                .hasValue(
                        "the cluster file system is nearly full: 800 of 1000 bytes; remove what is not needed, or raise max.bytes on all"
                                + " nodes");
        assertThat(capacity.news(full)).isEmpty();
        assertThat(capacity.news(some)).isEmpty();
        assertThat(capacity.news(full)).isEmpty();
        assertThat(capacity.news(with(full, new Change.Truncate("f", 0)))).isEmpty();
        assertThat(capacity.news(full)).isPresent();
    }

    @Test
    void entriesCountLikeBytes() {
        var tree = Tree.empty();
        for (int i = 0; i < 6; i++) {
            tree = with(tree, new Change.Create("f" + i));
        }
        assertThat(capacity.news(tree)).isEmpty();
        assertThat(capacity.news(with(tree, new Change.Create("last"))))
                .hasValueSatisfying(text -> assertThat(text).contains("8 of 10 entries", "max.entries"));
    }
}
