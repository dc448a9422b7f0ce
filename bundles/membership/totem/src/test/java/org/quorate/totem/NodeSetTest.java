package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class NodeSetTest {
    private static final int CHANGES = 10_000;

    private final NodeSet nodes = new NodeSet();

    @Test
    void idsHaveNoSign() {
        nodes.addAll(List.of(-1, 3, Integer.MIN_VALUE, Integer.MAX_VALUE));
        assertThat(nodes.toList()).containsExactly(3, Integer.MAX_VALUE, Integer.MIN_VALUE, -1);
    }

    @Test
    void itIsWhatATreeWouldBe() {
        var tree = new TreeSet<Integer>(Integer::compareUnsigned);
        var random = new Random(1);
        for (int i = 0; i < CHANGES; i++) {
            int node = random.nextInt(-20, 20);
            if (random.nextBoolean()) {
                assertThat(nodes.add(node)).isEqualTo(tree.add(node));
            } else {
                nodes.remove(node);
                tree.remove(node);
            }
            assertThat(nodes.toList()).containsExactlyElementsOf(tree);
            assertThat(nodes.size()).isEqualTo(tree.size());
            assertThat(nodes.contains(7)).isEqualTo(tree.contains(7));
            assertThat(nodes.containsAll(List.of(2, -2))).isEqualTo(tree.containsAll(List.of(2, -2)));
        }
    }

    @Test
    void othersAreLeftOut() {
        nodes.addAll(List.of(1, 2, 3, 4));
        var even = new NodeSet();
        even.addAll(List.of(2, 4, 6));
        var first = new NodeSet();
        first.add(1);
        assertThat(nodes.without(even, first)).containsExactly(3);
        nodes.clear();
        assertThat(nodes.toList()).isEmpty();
    }
}
