package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;

class MemoryTreeTest {
    private static final byte[] DATA = {'x'};

    private final MemoryTree tree = new MemoryTree();

    private static void assertRefused(CompletableFuture<Long> change, TreeError error) {
        assertThatThrownBy(() -> ClusterTree.await(change))
                .isInstanceOfSatisfying(
                        TreeException.class, e -> assertThat(e.error()).isEqualTo(error));
    }

    @Test
    void refusesWhatANodeRefusesAndLeavesNothingBehind() throws Exception {
        tree.texts().put("nodes/a/lxc/100.conf", "");
        tree.makeFolders("nodes/b/lxc");
        tree.addLocalFile(".members", () -> "{}");
        var before = tree.status();
        assertRefused(tree.put("missing/file", DATA), TreeError.ENOENT);
        assertRefused(tree.put("nodes/b/lxc/100.conf", DATA), TreeError.EEXIST);
        assertRefused(tree.put("nodes/b/lxc", DATA), TreeError.EISDIR);
        assertRefused(tree.put("nodes/../x", DATA), TreeError.EINVAL);
        assertRefused(tree.put(".members", DATA), TreeError.EACCES);
        assertRefused(tree.put("large", new byte[tree.maxFileBytes() + 1]), TreeError.EFBIG);
        assertRefused(tree.write("nodes/a/lxc/100.conf", 1L << 32, DATA), TreeError.EFBIG);
        assertRefused(tree.delete("nodes"), TreeError.ENOTEMPTY);
        assertThatThrownBy(() -> tree.texts().put("nodes", "")).hasMessage("cannot put nodes: EISDIR");
        assertThat(tree.status()).isEqualTo(before);
    }

    @Test
    void withoutQuorumOnlyTheTestCanWrite() {
        tree.setQuorate(false);
        assertRefused(tree.sync(), TreeError.EACCES);
        assertThatThrownBy(() -> tree.update("a", _ -> DATA)).hasMessageStartingWith("cannot change a: no quorum");
        tree.texts().put("d/b", "text");
        assertThat(tree.texts()).isEqualTo(Map.of("d/b", "text"));
        assertThat(tree.takeChanges()).isEmpty();
    }

    @Test
    void aWatchSeesItsPathUntilItIsClosed() {
        var calls = new AtomicInteger();
        tree.texts().put("d/a", "");
        try (var _ = tree.watch("d/a", calls::incrementAndGet)) {
            tree.texts().put("d/ab", "");
            assertThat(calls).hasValue(0);
            tree.rename("d/a", "d/b").join();
            assertThat(calls).hasValue(1);
        }
        tree.texts().put("d/a", "");
        assertThat(calls).hasValue(1);
    }

    @Test
    void aLockExcludesOthersAndNeverReleasesItsSuccessor() throws Exception {
        var first = tree.lock("l", Duration.ZERO);
        assertThatThrownBy(() -> tree.lock("l", Duration.ZERO)).hasMessageContaining("held by another caller");
        first.close();
        try (var second = tree.lock("l", Duration.ZERO)) {
            first.close();
            assertThat(first.isHeld()).isFalse();
            assertThat(second.isHeld()).isTrue();
            assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
            assertThat(tree.locks()).extracting(TreeLock::name).containsExactly("l");
        }
        assertThat(tree.locks()).isEmpty();
    }

    @Test
    void concurrentUpdatesAreSerialized() throws Exception {
        Callable<Boolean> append = () -> tree.update("d/f", old -> Arrays.copyOf(old, old.length + 1));
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (var result : threads.invokeAll(Collections.nCopies(50, append))) {
                assertThat(result.get()).isTrue();
            }
        }
        assertThat(tree.content("d/f")).hasSize(50);
    }
}
