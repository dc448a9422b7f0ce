package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.spi.store.StoredEntry;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;

@Timeout(300)
@Tag("slow")
class ClusterTreeServiceTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void aChangeIsVisibleAndStoredWhenItsFutureCompletes() throws Exception {
        var node = nodes.start(1);
        assertThat(done(node.tree.mkdir("nodes"))).isEqualTo(2);
        assertThat(done(node.tree.create("nodes/f"))).isEqualTo(3);
        assertThat(done(node.tree.write("nodes/f", 0, bytes("hello")))).isEqualTo(4);
        assertThat(node.text("nodes/f")).isEqualTo("hello");
        assertThat(node.store.rows.values()).extracting(StoredEntry::name).containsExactly("__version__", "nodes", "f");
        assertThat(node.store.rows.firstEntry().getValue().version()).isEqualTo(4);
        assertThat(node.store.rows.firstEntry().getValue().type()).isEqualTo(StoredEntry.FILE);
    }

    @Test
    void theContentStampSurvivesTouchAndRenameButNotAWriteOfTheSameBytes() throws Exception {
        var tree = nodes.start(1).tree;
        done(tree.put("f", bytes("same")));
        long inode = tree.entry("f").inode();
        long stamp = tree.contentStamp(inode);
        done(tree.touch("f", 5));
        done(tree.rename("f", "g"));
        assertThat(tree.contentStamp(inode)).isEqualTo(stamp);
        done(tree.write("g", 0, bytes("same")));
        assertThat(tree.contentStamp(inode)).isNotEqualTo(stamp);
    }

    @Test
    void allNodesGetTheSameTree() throws Exception {
        var first = nodes.start(1);
        done(first.tree.put("a", bytes("1")));
        var second = nodes.start(2);
        var third = nodes.start(3);
        second.until(node -> node.has("a"));
        done(second.tree.put("b", bytes("2")));
        third.until(node -> node.has("b") && node.tree.status().phase().equals("synced"));
        assertThat(third.text("a") + third.text("b")).isEqualTo("12");
        assertThat(third.tree.status().checksum())
                .isEqualTo(second.tree.status().checksum());
        assertThat(third.tree.status().members()).containsExactly(1, 2, 3);
    }

    @Test
    void aChangeIsAnsweredWhenTheOthersHaveIt() throws Exception {
        var node = nodes.start(1);
        medium.slow(true);
        var change = node.tree.mkdir("lock");
        node.until(changed -> changed.has("lock"));
        done(node.tree.create("f")); // of an empty file less is promised
        assertThat(change).isNotDone();
        medium.slow(false);
        done(change);
    }

    @Test
    void aPendingChangeFailsWhenQuorumIsLost() throws Exception {
        var node = nodes.start(1);
        medium.slow(true);
        var change = node.tree.mkdir("lock");
        node.until(changed -> changed.has("lock"));
        node.quorate(false);
        medium.slow(false);
        assertThat(error(change)).isEqualTo(TreeError.EBUSY);
    }

    @Test
    void aPendingChangeFailsWhenAnotherCopyWins() throws Exception {
        var ahead = nodes.start(2);
        for (int turn = 0; turn < 10; turn++) {
            done(ahead.tree.mkdir("d" + turn));
        }
        ahead.close();
        var node = nodes.start(1);
        done(node.tree.mkdir("priv"));
        done(node.tree.mkdir("priv/lock"));
        medium.slow(true);
        var change = node.tree.mkdir("priv/lock/held");
        node.until(changed -> changed.has("priv/lock/held"));
        var back = nodes.load(2, ahead.store).quorate(true).join();
        node.until(replaced -> replaced.has("d9"));
        assertThat(error(change)).isEqualTo(TreeError.EBUSY);
        medium.slow(false);
        node.until(merged ->
                merged.has("priv/lock") && merged.tree.status().phase().equals("synced"));
        done(back.tree.sync());
        assertThat(back.has("priv/lock")).isTrue();
        assertThat(back.has("priv/lock/held")).isFalse();
    }

    @Test
    void aChangeDeliveredWithoutQuorumHasAnUnknownOutcome() throws Exception {
        var first = nodes.start(1);
        var second = nodes.start(2);
        first.until(node -> node.tree.status().members().size() == 2
                && node.tree.status().phase().equals("synced"));
        done(first.tree.create("together"));
        second.until(node -> node.has("together"));
        var goOn = new CountDownLatch(1);
        medium.hold(1, goOn);
        var change = first.tree.create("f");
        second.until(node -> node.has("f"));
        first.quorate(false);
        goOn.countDown();
        assertThat(error(change)).isEqualTo(TreeError.EBUSY);
    }

    @Test
    void aPendingChangeFailsWhenTheNodeLeavesTheGroup() throws Exception {
        var node = nodes.start(1);
        medium.slow(true);
        var change = node.tree.mkdir("lock");
        node.until(changed -> changed.has("lock"));
        medium.expel(1);
        assertThat(error(change)).isEqualTo(TreeError.EBUSY);
    }

    @Test
    void aLockHasOneHolderInTheCluster() throws Exception {
        var first = nodes.start(1);
        var second = nodes.start(2);
        try (var _ = first.tree.lock("users", Duration.ZERO)) {
            assertThat(done(second.tree.sync())).isPositive();
            assertThat(second.has("priv/lock/users")).isTrue();
            assertThatThrownBy(() -> second.tree.lock("users", Duration.ZERO))
                    .hasMessageContaining("the lock priv/lock/users is held by another caller");
        }
        second.tree.lock("users", Duration.ZERO).close();
        assertThat(second.has("priv/lock/users")).isFalse();
    }

    @Test
    void afterASyncANodeShowsWhatWasAnsweredOnAnother() throws Exception {
        var first = nodes.start(1);
        var second = nodes.start(2);
        for (int turn = 0; turn < 100; turn++) {
            long version = done(first.tree.put("f", bytes("turn " + turn)));
            assertThat(done(second.tree.sync())).isEqualTo(version);
            assertThat(second.text("f")).isEqualTo("turn " + turn);
        }
    }

    @Test
    void aSyncThatIsNotDeliveredIsRefusedAsAChangeWouldBe() throws Exception {
        var node = nodes.add(new TestNode(1, medium, new FakeStore(), 1000))
                .quorate(true)
                .join();
        done(node.tree.sync());
        medium.full(true);
        assertThat(error(node.tree.sync())).isEqualTo(TreeError.EBUSY);
        medium.full(false);
        node.quorate(false);
        assertThat(error(node.tree.sync())).isEqualTo(TreeError.EACCES);
    }

    @Test
    void refusalsCarryErrnoPathAndReason() throws Exception {
        var node = nodes.start(1);
        assertThat(error(node.tree.create("missing/x"))).isEqualTo(TreeError.ENOENT);
        assertThat(error(node.tree.delete("missing"))).isEqualTo(TreeError.ENOENT);
        assertThat(error(node.tree.write("x", 1 << 20, bytes("x")))).isEqualTo(TreeError.EFBIG);
        assertThat(error(node.tree.write("x", Long.MAX_VALUE, bytes("x")))).isEqualTo(TreeError.EFBIG);
        assertThat(error(node.tree.truncate("x", -1))).isEqualTo(TreeError.EINVAL);
        assertThat(error(node.tree.create("a//b"))).isEqualTo(TreeError.EINVAL);
        assertThat(error(node.tree.create("x".repeat(300)))).isEqualTo(TreeError.ENAMETOOLONG);
        assertThatThrownBy(() -> done(node.tree.mkdir("a/b"))).hasRootCauseMessage("mkdir a/b: no such entry");
    }

    @Test
    void withoutQuorumAChangeIsRefusedAtOnceAndReadsGoOn() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("f"));
        assertThat(node.tree.entry("f").mode()).isEqualTo(0640);
        node.quorate(false);
        var refused = node.tree.create("g");
        assertThat(refused).isDone();
        assertThat(error(refused)).isEqualTo(TreeError.EACCES);
        assertThat(node.tree.entry("f").mode()).isEqualTo(0440);
        node.until(told -> told.heard().contains("all"));
        node.quorate(true);
        done(node.tree.create("g"));
    }

    @Test
    void withoutARingChangesWaitForItAndReadsGoOn() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("f"));
        node.unbind();
        var waiting = node.tree.create("g");
        assertThat(node.has("f")).isTrue();
        assertThat(waiting).isNotDone();
        node.join();
        done(waiting);
        assertThat(medium.size()).isEqualTo(1);
    }

    @Test
    void aHeldChangeIsRefusedWhenQuorumIsLost() throws Exception {
        var node = nodes.load(1, new FakeStore()).quorate(true);
        var waiting = node.tree.create("f");
        node.quorate(false).join();
        assertThat(error(waiting)).isEqualTo(TreeError.EACCES);
    }

    @Test
    void aFreshNodeWaitsForNodesOfItsRingBeforeItMakesChanges() throws Exception {
        var newer = nodes.start(2);
        done(newer.tree.put("f", bytes("newer")));
        newer.close();
        var node = nodes.load(1, new FakeStore()).quorate(true).ring(1, 2).join();
        node.until(alone -> alone.tree.status().phase().startsWith("waiting for other nodes"));
        var waiting = node.tree.create("g");
        assertThat(waiting).isNotDone();
        nodes.load(2, newer.store).quorate(true).ring(1, 2).join();
        done(waiting);
        assertThat(node.text("f")).isEqualTo("newer");
    }

    @Test
    void anUndecidedChangeTimesOut() throws Exception {
        var node = nodes.add(new TestNode(1, medium, new FakeStore(), 1000)).quorate(true);
        assertThat(error(node.tree.create("f"))).isEqualTo(TreeError.EBUSY);
        node.join();
        node.until(joined -> joined.tree.status().phase().equals("synced"));
        done(node.tree.mkdir("d")); // nothing is held any more, so that this thread sends the next one itself
        medium.full(true);
        assertThat(error(node.tree.create("f"))).isEqualTo(TreeError.EBUSY);
        medium.full(false);
        done(node.tree.create("f"));
        node.store.hold();
        assertThat(error(node.tree.mkdir("g"))).isEqualTo(TreeError.EBUSY);
        node.store.release();
    }

    @Test
    void anExpelledNodeJoinsAgainAndSendsItsHeldChanges() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("f"));
        medium.expel(1);
        node.until(alone -> alone.tree.status().phase().startsWith("out of the group: too slow"));
        var waiting = node.tree.create("g");
        done(waiting);
        assertThat(node.tree.status().phase()).isEqualTo("synced");
    }

    @Test
    void putIsOneStepForReaders() throws Exception {
        var node = nodes.start(1);
        var other = nodes.start(2);
        done(node.tree.put("f", bytes("0".repeat(1000))));
        other.until(told -> told.has("f"));
        var stop = new AtomicBoolean();
        var reader = CompletableFuture.supplyAsync(() -> {
            try {
                while (!stop.get()) {
                    var text = other.text("f");
                    if (text.length() != 1000
                            || !text.equals(text.substring(0, 1).repeat(1000))) {
                        return "torn: " + text;
                    }
                }
                return "";
            } catch (Exception e) {
                return e.toString();
            }
        });
        for (int i = 0; i < 200; i++) {
            done(node.tree.put("f", bytes(String.valueOf(i % 10).repeat(1000))));
        }
        stop.set(true);
        assertThat(reader.get()).isEmpty();
        assertThat(node.tree.list(0)).extracting(TreeEntry::name).containsExactly("f");
    }

    @Test
    void aPutThatFailsLeavesNothingBehind() throws Exception {
        var node = nodes.start(1);
        for (var path : List.of("nodes", "nodes/a", "nodes/b", "nodes/a/lxc", "nodes/b/lxc")) {
            done(node.tree.mkdir(path));
        }
        done(node.tree.put("nodes/a/lxc/100.conf", bytes("a")));
        assertThat(error(node.tree.put("nodes/b/lxc/100.conf", bytes("b")))).isEqualTo(TreeError.EEXIST);
        assertThat(error(node.tree.put("nodes/c/x", bytes("b")))).isEqualTo(TreeError.ENOENT);
        assertThat(error(node.tree.put("nodes", bytes("b")))).isEqualTo(TreeError.EISDIR);
        long directory = node.tree.entry("nodes/b/lxc").inode();
        node.until(told -> {
            try {
                return told.tree.list(directory).isEmpty();
            } catch (Exception e) {
                return false;
            }
        });
    }

    @Test
    void renamesObeyTheKindsAsTheKernelDoes() throws Exception {
        var node = nodes.start(1);
        done(node.tree.mkdir("d"));
        done(node.tree.create("f"));
        assertThat(error(node.tree.rename("f", "d"))).isEqualTo(TreeError.EISDIR);
        assertThat(error(node.tree.rename("d", "f"))).isEqualTo(TreeError.ENOTDIR);
        assertThat(done(node.tree.rename("f", "f"))).isEqualTo(3);
        done(node.tree.rename("f", "d/f"));
        assertThat(node.has("d/f")).isTrue();
    }

    @Test
    void aFullTreeTakesNoMore() throws Exception {
        var node = nodes.start(1);
        for (int i = 0; i < 4; i++) {
            done(node.tree.put("f" + i, new byte[1 << 20]));
        }
        assertThat(error(node.tree.put("g", bytes("x")))).isEqualTo(TreeError.ENOSPC);
        done(node.tree.delete("f0"));
        done(node.tree.put("g", bytes("x")));
    }

    @Test
    void noMoreEntriesThanAllowed() throws Exception {
        var node = nodes.start(1);
        var futures = new ArrayList<CompletableFuture<Long>>();
        for (int i = 0; i < 999; i++) {
            futures.add(node.tree.create("f" + i));
        }
        for (var future : futures) {
            done(future);
        }
        assertThat(error(node.tree.create("one-more"))).isEqualTo(TreeError.ENOSPC);
        assertThat(node.tree.status().entries()).isEqualTo(1000);
    }

    @Test
    void listenersHearWhatChangedBeforeTheCallerDoes() throws Exception {
        var node = nodes.start(1);
        node.until(told -> told.tree.status().phase().equals("synced"));
        done(node.tree.create("first"));
        node.heard();
        done(node.tree.create("f"));
        assertThat(node.heard()).containsExactly("name 0 f", "changed 3");
        done(node.tree.write("f", 0, bytes("x")));
        assertThat(node.heard()).containsExactly("changed 3");
        done(node.tree.rename("f", "first"));
        assertThat(node.heard()).containsExactly("changed 2", "name 0 f", "name 0 first", "changed 3");
        done(node.tree.delete("first"));
        assertThat(node.heard()).containsExactly("name 0 first", "changed 3");
    }

    @Test
    void aLockIsTakenKeptAndReleased() throws Exception {
        var node = nodes.start(1);
        done(node.tree.mkdir("priv"));
        done(node.tree.mkdir("priv/lock"));
        done(node.tree.mkdir("priv/lock/l"));
        assertThat(error(node.tree.mkdir("priv/lock/l"))).isEqualTo(TreeError.EEXIST);
        assertThat(error(node.tree.touch("priv/lock/l", 0))).isEqualTo(TreeError.EACCES);
        done(node.tree.touch("priv/lock/l", Integer.MAX_VALUE));
        assertThat(node.tree.entry("priv/lock/l").mode()).isEqualTo(0700);
        done(node.tree.delete("priv/lock/l"));
    }
}
