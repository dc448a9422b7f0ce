package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.PROMPT;
import static org.quorate.clusterfs.service.TestNode.done;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeListener;

/** Which thread makes a change and tells of it. That of the ring is here the one that asks for it. */
@Timeout(300)
class PromptChangesTest {
    private final FakeGroups medium = new FakeGroups();
    private final List<TestNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void whoPromisesToBePromptIsAnsweredOnTheThreadOfTheRing() throws Exception {
        var node = start(1);
        var threads = new CopyOnWriteArrayList<Thread>();
        node.tree.addListener(new ThreadsOfChanges(threads), PROMPT);
        done(node.tree.create("asked without a promise"));
        assertThat(threads).isNotEmpty().doesNotContain(Thread.currentThread());

        var attempts = new AtomicInteger();
        onceAtRest(name -> {
            threads.clear();
            boolean atOnce = isMadeAtOnce(node, name);
            int attempt = attempts.incrementAndGet();
            assertThat(done(Prompt.promise(() -> node.tree.write(name, 0, new byte[] {1}))))
                    .isEqualTo(2 + 2L * attempt);
            assertThat(node.store.rows).hasSize(2 + attempt);
            return atOnce && Set.copyOf(threads).equals(Set.of(Thread.currentThread()));
        });
    }

    @Test
    void whoPromisesToBePromptIsNotKeptWaiting() throws Exception {
        var node = start(1);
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
        var node = start(1);
        done(node.tree.create("first"));
        var threads = new CopyOnWriteArrayList<Thread>();
        var slow = new ThreadsOfChanges(threads);
        node.tree.addListener(slow, Map.of());
        medium.awaitIdle();
        done(Prompt.promise(() -> node.tree.create("a")));
        assertThat(threads).isNotEmpty().doesNotContain(Thread.currentThread());

        node.tree.removeListener(slow);
        onceAtRest(name -> isMadeAtOnce(node, name));
    }

    private static boolean isMadeAtOnce(TestNode node, String name) throws Exception {
        var made = Prompt.promise(() -> node.tree.create(name));
        boolean atOnce = made.isDone();
        done(made);
        return atOnce;
    }

    /** A node that has just joined has chores left, and the ring does not wait for them: until they are done, other threads make changes. */
    private void onceAtRest(Attempt attempt) throws Exception {
        for (int i = 0; i < 500; i++) {
            medium.awaitIdle();
            if (attempt.succeeds("file " + i)) {
                return;
            }
        }
        throw new AssertionError("no change was made on the thread of the ring");
    }

    private interface Attempt {
        boolean succeeds(String name) throws Exception;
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

    private TestNode start(int id) {
        var node = TestNode.start(id, medium);
        nodes.add(node);
        return node;
    }
}
