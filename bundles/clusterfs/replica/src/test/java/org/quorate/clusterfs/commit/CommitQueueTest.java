package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;

class CommitQueueTest {
    private static final Checkpoint LATER = new Checkpoint(1, 1, false);

    private final CommitQueue<String> queue = new CommitQueue<>();

    private void change() {
        queue.add(Tree.empty(), List.of(), List.of());
    }

    @Test
    void aChangeIsDeferredUntilACheckpointOrAWriterNeedsIt() {
        change();
        assertThat(queue.delayNanos()).isEqualTo(CommitQueue.MAX_DEFERRAL_NANOS);
        queue.mark(LATER);
        assertThat(queue.delayNanos()).isEqualTo(CommitQueue.MAX_DELAY_NANOS);
        queue.hurry();
        assertThat(queue.delayNanos()).isZero();
        assertThat(queue.take().checkpoint()).isEqualTo(LATER);
        assertThat(queue.take().checkpoint()).isNull();
    }

    @Test
    void onlyTheLastPieceOfAFileCountsTowardsTheSizeOfABatch() {
        var tree = Tree.empty().apply(new Change.Create("f"), 1, 0).after();
        for (int offset = 0; offset < Tree.MAX_FILE_BYTES; offset += 8192) {
            var applied = tree.apply(new Change.Write("f", offset, new byte[8192]), 1, 0);
            tree = applied.after();
            queue.add(tree, applied.put(), applied.removed());
        }
        assertThat(queue.delayNanos()).isEqualTo(CommitQueue.MAX_DEFERRAL_NANOS);
        assertThat(queue.take().rows()).hasSize(1);
    }

    @Test
    void aBarrierSeparatesBatches() {
        change();
        queue.barrier("lineage");
        queue.mark(LATER);
        assertThat(queue.delayNanos()).isZero();
        var first = queue.take();
        assertThat(first.barrier()).isEqualTo("lineage");
        assertThat(first.checkpoint()).isNull();
        assertThat(queue.take().checkpoint()).isEqualTo(LATER);
        assertThat(queue.isEmpty()).isTrue();
    }
}
