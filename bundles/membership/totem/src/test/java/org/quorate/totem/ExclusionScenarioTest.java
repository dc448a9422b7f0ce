package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.totem.frame.FrameCodec;
import org.quorate.totem.frame.Join;

/** Who is left out of a ring by mistake comes back soon. */
class ExclusionScenarioTest {
    private static final int MERGE_DETECT = 2;
    private static final int STEP_MICROS = 10;
    private static final int MOST_STEPS = 500_000;

    /** As when joins of an earlier search arrive once more. */
    @Test
    void whoIsLeftOutByTwoOnEachOthersWordIsTakenInAgain() {
        var cluster = new SimulatedRing(3, 3).startAll();
        cluster.advanceMillis(3000);
        cluster.cut(1, 3);
        cluster.cut(2, 3);
        cluster.advanceMillis(10_000);
        assertThat(cluster.node(1).members).containsExactly(1, 2);

        cluster.heal();
        cluster.lossRule = (from, to, packet) -> from != to && (to == 3 || from == 3 && packet[3] != MERGE_DETECT);
        for (int step = 0; !isLooking(cluster, 1) || !isLooking(cluster, 2); step++) {
            assertThat(step).as("steps until both look for node 3").isLessThan(MOST_STEPS);
            cluster.advanceMicros(STEP_MICROS);
        }
        condemn(cluster, 2, 1);
        condemn(cluster, 1, 2);
        cluster.advanceMillis(100);
        assertThat(cluster.node(1).members).containsExactly(1, 2);

        cluster.lossRule = (from, to, packet) -> false;
        cluster.advanceMillis(10_000);
        assertThat(cluster.alive()).allSatisfy(node -> assertThat(node.members).containsExactly(1, 2, 3));
    }

    private static boolean isLooking(SimulatedRing cluster, int node) {
        return cluster.node(node).executive.ring().phase() == Ring.Phase.GATHER;
    }

    /** The reader hears that the author gave up node 3. */
    private static void condemn(SimulatedRing cluster, int author, int reader) {
        long sequence = cluster.node(author).executive.ring().ring().sequence();
        var join = new Join(author, author, List.of(1, 2, 3), List.of(3), sequence);
        var bytes = ByteBuffer.allocate(FrameCodec.length(join));
        FrameCodec.encode(join, bytes);
        cluster.node(reader).receive(bytes.array());
    }
}
