package org.quorate.clusterfs.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;

@Timeout(300)
class WatchAndUpdateTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    private final AtomicInteger calls = new AtomicInteger();
    private ClusterTree here;
    private ClusterTree there;

    @BeforeEach
    void startTwoNodes() throws Exception {
        var cluster = List.of(nodes.load(1, FakeStore.established()), nodes.load(2, FakeStore.established()));
        cluster.forEach(node -> node.configured(2).ring(1, 2).needs(2).join());
        for (var node : cluster) {
            node.until(member ->
                    member.isOfMajority() && member.tree.status().members().size() == 2);
        }
        here = cluster.getFirst().tree;
        there = cluster.getLast().tree;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] append(byte[] content, String text) {
        return utf8(new String(content, UTF_8) + text);
    }

    private boolean notifies(CompletableFuture<Long> change) throws Exception {
        ClusterTree.await(change);
        ClusterTree.await(here.sync());
        return calls.getAndSet(0) > 0;
    }

    @Test
    void aWatchFollowsItsPathAndNotTheInode() throws Exception {
        there.makeFolders("a");
        ClusterTree.await(here.sync());
        try (var _ = here.watch("a/f", calls::incrementAndGet)) {
            assertThat(notifies(there.put("a/f2", utf8("1")))).isFalse();
            assertThat(notifies(there.create("a/f"))).isTrue();
            assertThat(notifies(there.write("a/f", 0, utf8("2")))).isTrue();
            assertThat(notifies(there.rename("a/f2", "a/f"))).isTrue();
            assertThat(notifies(there.rename("a/f", "g"))).isTrue();
            assertThat(notifies(there.write("g", 0, utf8("3")))).isFalse();
            assertThat(notifies(there.rename("g", "a/f"))).isTrue();
            assertThat(notifies(there.delete("a/f"))).isTrue();
        }
        assertThat(notifies(there.create("a/f"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"a", "''"})
    void aWatchOfADirectoryCoversItsDescendants(String path) throws Exception {
        try (var _ = here.watch(path, calls::incrementAndGet)) {
            assertThat(notifies(there.mkdir("a"))).isTrue();
            assertThat(notifies(there.mkdir("a/b"))).isTrue();
            assertThat(notifies(there.create("a/b/f"))).isTrue();
            assertThat(notifies(there.write("a/b/f", 0, utf8("1")))).isTrue();
            assertThat(notifies(there.create("ab"))).isEqualTo(path.isEmpty());
        }
        assertThatThrownBy(() -> here.watch("/a", () -> {})).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void concurrentUpdatesOnTwoNodesLoseNothing() throws Exception {
        var updates = new ArrayList<Callable<Boolean>>();
        for (var tree : List.of(here, there, here, there)) {
            updates.add(() -> tree.update("a/b/f", content -> append(content, "x")));
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var update : threads.invokeAll(updates)) {
                assertThat(update.get()).isTrue();
            }
        }
        ClusterTree.await(here.sync());
        assertThat(here.content("a/b/f")).isEqualTo(utf8("xxxx"));
    }

    @Test
    void aPlainWriteDuringTheEditRepeatsIt() throws Exception {
        here.update("f", content -> {
            if (calls.incrementAndGet() == 1) {
                there.put("f", utf8("plain")).join();
            }
            return append(content, "+edit");
        });
        assertThat(here.content("f")).isEqualTo(utf8("plain+edit"));
    }

    @Test
    void endlessConflictsEndWithEbusy() throws Exception {
        assertThatThrownBy(() -> here.update("f", _ -> {
                    there.put("f", utf8("plain " + calls.incrementAndGet())).join();
                    return utf8("edit");
                }))
                .isInstanceOfSatisfying(
                        TreeException.class, e -> assertThat(e.error()).isEqualTo(TreeError.EBUSY));
        assertThat(here.content("f")).isEqualTo(utf8("plain 8"));
    }

    @Test
    void anUpdateThatLostItsLockDoesNotWrite() {
        assertThatThrownBy(() -> here.update("f", _ -> {
                    there.delete("priv/lock/file-f").join();
                    return utf8("edit");
                }))
                .hasMessageContaining("its lock was lost");
        assertThat(here.has("f")).isFalse();
    }

    @Test
    void aRejectedOrEmptyEditWritesNothingAndReleasesTheLock() throws Exception {
        assertThatThrownBy(() -> here.update("a/f", _ -> {
                    throw new IOException("rejected");
                }))
                .hasMessage("rejected");
        assertThat(here.update("a/f", content -> content)).isFalse();
        assertThat(here.has("a")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "datacenter.cfg, file-datacenter_cfg",
        "corosync.conf, file-corosync_conf",
        "ha/resources.cfg, domain-ha",
        "priv/shadow.cfg, file-user_cfg"
    })
    void anUpdateTakesTheLockOfTheFirstRelease(String path, String lock) throws Exception {
        var held = new ArrayList<TreeLock>();
        here.update(path, content -> {
            held.addAll(here.locks());
            return content;
        });
        assertThat(held).extracting(TreeLock::name).containsExactly(lock);
    }
}
