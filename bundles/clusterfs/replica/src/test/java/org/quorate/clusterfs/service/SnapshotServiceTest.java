package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.done;

import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;

@Timeout(300)
class SnapshotServiceTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void changesAreAcknowledgedWhileANodeFetchesASnapshot() throws Exception {
        var first = nodes.start(1).ring(1, 2).needs(2);
        var second = nodes.start(2).ring(1, 2).needs(2);
        for (int i = 0; i < 4; i++) {
            done(first.tree.create("big" + i));
            done(first.tree.write("big" + i, 0, new byte[Tree.MAX_FILE_BYTES]));
        }
        second.until(node -> node.tree.status().bytes() == 4 * Tree.MAX_FILE_BYTES);

        // The receipt of this change is confirmed during the synchronization, when nothing is acknowledged.
        medium.slow(true);
        var before = first.tree.mkdir("before");
        first.until(node -> node.store.has("before"));
        var secondAnswers = new CountDownLatch(1);
        var thirdFetches = new CountDownLatch(1);
        medium.hold(2, secondAnswers);
        medium.beforeDelivery = message -> {
            if (isFetch(message)) {
                medium.hold(3, thirdFetches);
            }
        };
        first.ring(1, 2, 3).needs(2);
        second.ring(1, 2, 3).needs(2);
        var third = nodes.load(3, new FakeStore()).ring(1, 2, 3).needs(2).join();
        first.until(node -> node.tree.status().members().size() == 3);
        medium.slow(false);
        secondAnswers.countDown();

        done(before);
        done(second.tree.mkdir("during"));
        third.until(node -> node.tree.status().phase().equals("fetching a snapshot from node 1: 0% of 5 MiB"));
        assertThat(third.tree.status().entries()).isEqualTo(1);
        for (int i = 0; i < HealthMonitor.ABSENT_POLLS; i++) {
            first.tree.pollHealth();
        }
        assertThat(first.tree.problems()).isEmpty();

        thirdFetches.countDown();
        third.until(node -> node.store.has("during"));
        done(third.tree.sync());
        assertThat(third.tree.content("big3")).hasSize(Tree.MAX_FILE_BYTES);
    }

    private static boolean isFetch(ByteBuffer message) {
        try {
            return FrameCodec.decode(message) instanceof Frame.Fetch;
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }
}
