package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.tree.Tree;

class CommitQueueTest {
    private static final Checkpoint LATER = new Checkpoint(1, 1, false);

    private final CommitQueue<String> queue = new CommitQueue<>();
    private final SyncPolicy syncs = new SyncPolicy();

    private void change() {
        queue.add(Tree.empty(), List.of(), List.of());
    }

    @Test
    void aChangeOfAnotherNodeIsDelayedAndSyncedWhenDue() {
        change();
        assertThat(queue.isUrgent()).isFalse();
        var batch = queue.take();
        assertThat(syncs.mustSync(batch, 0)).isFalse();
        syncs.committed(0);
        syncs.committed(SyncPolicy.MAX_UNSYNCED_NANOS - 1);
        assertThat(syncs.mustSync(batch, SyncPolicy.MAX_UNSYNCED_NANOS - 1)).isFalse();
        assertThat(syncs.mustSync(batch, SyncPolicy.MAX_UNSYNCED_NANOS)).isTrue();
    }

    @Test
    void anAwaitedChangeIsSyncedAtOnce() {
        change();
        queue.hurry();
        assertThat(queue.isUrgent()).isTrue();
        assertThat(syncs.mustSync(queue.take(), 0)).isTrue();
    }

    @Test
    void aCheckpointIsReportedOnceAfterTheSync() {
        change();
        queue.mark(LATER);
        syncs.committed(0);
        assertThat(syncs.completed(queue.take())).isNull();
        syncs.clear();
        assertThat(syncs.completed(queue.take())).isEqualTo(LATER);
        assertThat(syncs.completed(queue.take())).isNull();
    }

    @Test
    void aBarrierSeparatesBatches() {
        change();
        queue.barrier("lineage");
        queue.mark(LATER);
        var first = queue.take();
        assertThat(first.barrier()).isEqualTo("lineage");
        assertThat(first.checkpoint()).isNull();
        assertThat(syncs.mustSync(first, 0)).isTrue();
        assertThat(queue.take().checkpoint()).isEqualTo(LATER);
        assertThat(queue.isEmpty()).isTrue();
    }
}
