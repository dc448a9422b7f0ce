package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.PROMPT;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeListener;

/** Which thread makes a change and tells of it. That of the ring is here the one that asks for it. */
@Timeout(300)
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
class PromptChangesTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void whoPromisesToBePromptIsAnsweredOnTheThreadOfTheRing() throws Exception {
        var node = atRest();
        var threads = new CopyOnWriteArrayList<Thread>();
        node.tree.addListener(new ThreadsOfChanges(threads), PROMPT);
        done(node.tree.create("asked without a promise"));
        assertThat(threads).isNotEmpty().doesNotContain(Thread.currentThread());

        threads.clear();
        medium.awaitIdle();
        long before = node.tree.status().version();
        assertThat(Prompt.promise(() -> node.tree.create("a"))).isCompletedWithValue(before + 1);
        assertThat(done(Prompt.promise(() -> node.tree.write("a", 0, bytes("1")))))
                .isEqualTo(before + 2);
        assertThat(node.store.rows).hasSize(3);
        assertThat(threads).containsOnly(Thread.currentThread());
    }

    @Test
    void whoPromisesToBePromptIsNotKeptWaiting() throws Exception {
        var node = atRest();
        medium.full(true);
        var held = Prompt.promise(() -> node.tree.create("a")); // no room
        var behind = Prompt.promise(() -> node.tree.create("b")); // another thread waits for room already
        assertThat(held).isNotDone();
        assertThat(behind).isNotDone();
        medium.full(false);
        done(held);
        done(behind);
        assertThat(node.tree.list(0)).extracting(TreeEntry::name).contains("a", "b");
    }

    @Test
    void aListenerThatPromisesNothingIsNeverCalledOnTheThreadOfTheRing() throws Exception {
        var node = atRest();
        done(node.tree.create("first"));
        var threads = new CopyOnWriteArrayList<Thread>();
        var slow = new ThreadsOfChanges(threads);
        node.tree.addListener(slow, Map.of());
        medium.awaitIdle();
        done(Prompt.promise(() -> node.tree.create("a")));
        assertThat(threads).isNotEmpty().doesNotContain(Thread.currentThread());

        node.tree.removeListener(slow);
        medium.awaitIdle();
        assertThat(Prompt.promise(() -> node.tree.create("b"))).isCompleted();
    }

    /** The ring does not wait for the background of a node that has just joined. The last of them is to confirm the ring. */
    private TestNode atRest() throws InterruptedException {
        var node = nodes.load(1, new FakeStore()).configured(1).quorate(true).join();
        node.until(TestNode::isOfMajority);
        medium.awaitIdle();
        return node;
    }

    private record ThreadsOfChanges(List<Thread> threads) implements TreeListener {
        @Override
        public void changed(long inode) {
            threads.add(Thread.currentThread());
        }

        @Override
        public void nameChanged(long parentInode, String name) {
            threads.add(Thread.currentThread());
        }

        @Override
        public void allChanged() {} // when it becomes a member
    }
}
