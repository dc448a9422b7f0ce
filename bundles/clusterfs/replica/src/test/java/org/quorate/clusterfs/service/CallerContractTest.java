package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.PROMPT;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.spi.history.TreeStep;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** What callers learn from a failure, and that they share no arrays with the replica. */
@Timeout(300)
class CallerContractTest {
    private static final int SHORT_DEADLINE_MILLIS = 300;

    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void noCallerOrPluginCanChangeTheReplicaThroughAnArray() throws Exception {
        var node = nodes.start(1);
        node.tree.addRecorder(
                step -> {
                    if (step instanceof TreeStep.Made made) {
                        made.put().forEach(placed -> Arrays.fill(placed.entry().data(), (byte) 'r'));
                    }
                },
                PROMPT);
        var given = bytes("content");
        var put = node.tree.put("f", given);
        Arrays.fill(given, (byte) 'c');
        done(put);
        long inode = node.tree.entry("f").inode();
        Arrays.fill(node.tree.content("f"), (byte) 'p');
        Arrays.fill(node.tree.content(inode), (byte) 'i');
        node.store.load().forEach(row -> Arrays.fill(row.data(), (byte) 's'));
        assertThat(node.text("f")).isEqualTo("content");
    }

    @Test
    void aRefusalHasChangedNothing() throws Exception {
        var node = nodes.start(1);
        done(node.tree.mkdir("d"));
        assertThat(failure(node.tree.mkdir("d")).mayHaveBeenApplied()).isFalse();
        assertThat(failure(node.tree.put("missing/f", bytes("x"))).mayHaveBeenApplied())
                .isFalse();
        assertThat(failure(node.quorate(false).tree.mkdir("e")).mayHaveBeenApplied())
                .isFalse();
    }

    @Test
    void aTimeoutBeforeSendingIsFinalAndOneAfterSendingIsNot() throws Exception {
        var node = nodes.add(new TestNode(1, medium, new FakeStore(), SHORT_DEADLINE_MILLIS).quorate(true));
        var unsent = failure(node.tree.mkdir("unsent"));
        assertThat(unsent.error()).isEqualTo(TreeError.EBUSY);
        assertThat(unsent.mayHaveBeenApplied()).isFalse();

        node.join().until(joined -> joined.tree.status().phase().equals("synced"));
        medium.slow(true);
        var sent = failure(node.tree.mkdir("sent"));
        assertThat(sent.error()).isEqualTo(TreeError.EBUSY);
        assertThat(sent.mayHaveBeenApplied()).isTrue();
        assertThat(sent).hasMessageEndingWith("the change may still be applied");
        node.until(applied -> applied.has("sent"));
        assertThat(node.has("unsent")).isFalse();
    }

    @Test
    void onlyTheChangeThatTheStoreFailedOnHasAnUnknownOutcome() throws Exception {
        var node = nodes.start(1);
        done(node.tree.mkdir("d"));
        node.store.fail();
        assertThat(failure(node.tree.mkdir("applied")).mayHaveBeenApplied()).isTrue();
        assertThat(failure(node.tree.mkdir("refused")).mayHaveBeenApplied()).isFalse();
    }

    private static TreeException failure(CompletableFuture<Long> change) throws InterruptedException {
        try {
            ClusterTree.await(change);
        } catch (TreeException e) {
            return e;
        }
        throw new AssertionError("the change succeeded");
    }
}
