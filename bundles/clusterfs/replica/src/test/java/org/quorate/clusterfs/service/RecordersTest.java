package org.quorate.clusterfs.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.done;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeStep;
import org.quorate.tree.Author;

/** What is told to who keeps the history. */
@Timeout(300)
class RecordersTest {
    private final FakeGroups medium = new FakeGroups();
    private final List<TestNode> nodes = new ArrayList<>();
    private final List<TreeStep> steps = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(TestNode::close);
    }

    private TestNode start(int id) {
        var node = TestNode.start(id, medium);
        nodes.add(node);
        return node;
    }

    /** The step of that kind that led to a version. A request is answered before its last step is told. */
    private <T extends TreeStep> T last(TestNode node, Class<T> kind, long version) throws InterruptedException {
        node.until(_ -> !steps.isEmpty()
                && steps.stream()
                        .anyMatch(step -> kind.isInstance(step) && step.after().version() == version));
        return steps.stream()
                .filter(step -> kind.isInstance(step) && step.after().version() == version)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> paths(List<PlacedEntry> entries) {
        return entries.stream().map(PlacedEntry::path).toList();
    }

    @Test
    void aReplacementIsRecordedWithItsAuthorAndWithoutItsTemporaryFile() throws Exception {
        var node = start(1);
        done(node.tree.mkdir("d"));
        node.tree.addRecorder(steps::add, TestNode.PROMPT);
        assertThat(last(node, TreeStep.Found.class, 2).entries().get().map(PlacedEntry::path))
                .containsExactly("d");
        assertThat(last(node, TreeStep.Found.class, 2).alone())
                .as("the folder was made before anybody was there to be told")
                .isTrue();
        var author = new Author("admin", "why");
        long version =
                done(ScopedValue.where(Author.CURRENT, author).call(() -> node.tree.put("d/f", "x".getBytes(UTF_8))));
        var made = last(node, TreeStep.Made.class, version);
        assertThat(paths(made.put())).containsExactly("d/f");
        assertThat(made.removed()).isEmpty();
        assertThat(made.author()).contains(author);
        assertThat(made.alone()).isTrue();
        assertThat(last(node, TreeStep.Made.class, version - 1).put()).isEmpty();

        done(node.tree.rename("d/f", "d/g"));
        var moved = last(node, TreeStep.Made.class, version + 1);
        assertThat(paths(moved.put())).containsExactly("d/g");
        assertThat(paths(moved.removed())).containsExactly("d/f");
    }

    @Test
    void aDivergedCopyIsDistinguishedFromAnOutdatedOne() throws Exception {
        var old = new FakeStore();
        try (var first = TestNode.start(1, medium)) {
            done(first.tree.create("corosync.conf"));
            done(first.tree.put("f", "old".getBytes(UTF_8)));
            old.rows.putAll(first.store.rows);
        }
        var winner = new TestNode(2, medium, copy(old), TestNode.DEADLINE_MILLIS)
                .quorate(true)
                .join();
        nodes.add(winner);
        done(winner.tree.put("f", "new".getBytes(UTF_8)));
        long version = done(winner.tree.mkdir("theirs"));

        join(new TestNode(3, medium, copy(old), TestNode.DEADLINE_MILLIS));
        var behind = last(winner, TreeStep.TakenOver.class, version);
        assertThat(behind.diverged()).isFalse();
        assertThat(paths(behind.put())).containsExactlyInAnyOrder("f", "theirs");
        steps.clear();

        var apart = copy(old);
        try (var alone = new TestNode(4, new FakeGroups(), apart, TestNode.DEADLINE_MILLIS)
                .quorate(true)
                .join()) {
            for (int i = 1; i <= 4; i++) {
                done(alone.tree.mkdir("mine" + i));
            }
        }
        version = done(winner.tree.mkdir("later"));
        join(new TestNode(4, medium, apart, TestNode.DEADLINE_MILLIS));
        var lost = last(winner, TreeStep.TakenOver.class, version);
        assertThat(lost.diverged()).isTrue();
        assertThat(paths(lost.removed())).containsExactlyInAnyOrder("mine1", "mine2", "mine3", "mine4");
        assertThat(last(winner, TreeStep.Shared.class, version)).isNotNull();
    }

    private void join(TestNode node) {
        nodes.add(node);
        node.tree.addRecorder(steps::add, TestNode.PROMPT);
        node.quorate(true).join();
    }

    private static FakeStore copy(FakeStore store) {
        var copy = new FakeStore();
        copy.rows.putAll(store.rows);
        return copy;
    }
}
