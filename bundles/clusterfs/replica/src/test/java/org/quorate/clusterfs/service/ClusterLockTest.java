package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.clusterfs.service.TestNode.done;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.wire.FrameCodec;

/** A lock handle affects only its own acquisition. */
@Timeout(300)
class ClusterLockTest {
    private static final String PATH = "priv/lock/l";

    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateCloseOrRefreshLeavesTheNextHoldersLock(boolean sameNode) throws Exception {
        var first = nodes.start(1);
        var second = sameNode ? first : nodes.start(2);
        var late = first.tree.lock("l", Duration.ZERO);
        assertThat(late.isHeld()).isTrue();
        done(first.tree.delete(PATH)); // as after its expiry
        var next = second.tree.lock("l", Duration.ZERO);
        done(first.tree.sync());
        var taken = first.tree.entry(PATH);
        assertThat(late.isHeld()).isFalse();
        assertThat(next.fencingToken()).isGreaterThan(late.fencingToken());

        late.refresh();
        late.close();
        done(first.tree.sync());
        assertThat(first.tree.entry(PATH)).isEqualTo(taken);
        assertThat(next.isHeld()).isTrue();
    }

    /** The first node still sees its own directory when it sends the release. */
    @Test
    void aReleaseThatIsOrderedAfterTheNextAcquisitionIsRefused() throws Exception {
        var first = nodes.start(1).configured(3);
        var second = nodes.start(2).configured(3);
        nodes.start(3).configured(3).until(TestNode::isOfMajority);
        var late = first.tree.lock("l", Duration.ZERO);
        done(second.tree.sync());
        var deliver = new CountDownLatch(1);
        medium.hold(1, deliver);
        done(second.tree.delete(PATH));
        var next = second.tree.lock("l", Duration.ZERO);
        medium.sent.clear();
        var closing = CompletableFuture.runAsync(late::close);
        second.until(_ -> !medium.sent.isEmpty());
        deliver.countDown();
        closing.get();
        done(first.tree.sync());
        done(second.tree.sync());
        assertThat(next.isHeld()).isTrue();
        assertThat(first.tree.entry(PATH).inode()).isEqualTo(next.fencingToken());
    }

    @Test
    void anInterruptedThreadReleasesItsLock() throws Exception {
        var node = nodes.start(1);
        var lock = node.tree.lock("l", Duration.ZERO);
        lock.refresh();
        Thread.currentThread().interrupt();
        lock.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(lock.isHeld()).isFalse();
        node.until(released -> !released.has(PATH));
    }

    @Test
    void anInterruptedAcquisitionLeavesNoLock() throws Exception {
        var node = nodes.start(1);
        node.tree.makeFolders("priv/lock");
        var deliver = new CountDownLatch(1);
        medium.hold(1, deliver);
        medium.sent.clear();
        var taking = new FutureTask<>(() -> node.tree.lock("l", Duration.ZERO));
        var thread = Thread.ofVirtual().start(taking);
        node.until(_ -> medium.sent.stream().anyMatch(FrameCodec::isNormal));
        thread.interrupt();
        assertThatThrownBy(taking::get).hasCauseInstanceOf(InterruptedException.class);
        deliver.countDown();
        done(node.tree.sync());
        node.until(released -> !released.has(PATH));
    }

    @Test
    void aLockIsHeldFor120SecondsFromItsLastRefreshAndOnlyWithQuorum() throws Exception {
        var node = nodes.start(1);
        var clock = new AtomicLong();
        var lock = LockDirectory.take(node.tree, node.tree.lockReplica(clock::get), "l", Duration.ZERO);
        long token = lock.fencingToken();
        clock.set(TimeUnit.SECONDS.toNanos(121));
        assertThat(lock.isHeld()).isFalse();
        lock.refresh();
        node.until(_ -> lock.isHeld());
        assertThat(node.tree.entry(PATH).version()).isGreaterThan(token);
        assertThat(lock.fencingToken()).isEqualTo(token);
        node.quorate(false);
        assertThat(lock.isHeld()).isFalse();

        lock.close();
        assertThat(node.has(PATH)).isTrue();
        node.quorate(true);
        node.until(released -> !released.has(PATH));
    }
}
