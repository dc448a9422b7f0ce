package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.clusterfs.service.FaultyPlugins.fault;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.clusterfs.service.FaultyPlugins.Bug;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.history.PastTrees;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeListener;
import org.quorate.tree.TreeProblem;

/** Faulty plugins do not stop the replica, and a stopped bundle leaves no lock or watch. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ContainmentTest {
    private static final PluginOrigin PLUGIN = new PluginOrigin("com.example.plugin", "1.0.0", false);

    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @AutoClose
    private final FaultyPlugins plugins = new FaultyPlugins();

    /** Returns a plugin that passes the name and the arguments of each call to a receiver. */
    private static <T> T plugin(Class<T> type, BiConsumer<String, Object[]> receiver) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    receiver.accept(method.getName(), arguments);
                    return null;
                }));
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "BLOCK"})
    void faultyCallbacksDoNotStopTheReplicaEvenIfTheyClaimNotToBlock(Bug bug) throws Exception {
        var node = nodes.start(1);
        var listener = plugins.create(TreeListener.class, bug);
        var recorder = plugins.create(TreeRecorder.class, bug);
        var callback = plugins.create(Runnable.class, bug);
        var action = plugins.create(Runnable.class, bug);
        node.tree.addListener(listener, TestNode.PROMPT);
        node.tree.addRecorder(recorder, TestNode.PROMPT);
        var watch = node.tree.watch("", callback);
        node.store.hold();
        var chained = new BundleTree(node.tree, new Holdings(), PLUGIN)
                .put("first", bytes("1"))
                .thenRun(action);
        node.store.release();

        done(node.tree.put("second", bytes("2")));
        assertThat(fault(listener)).startsWith("TreeListener " + bug.description);
        assertThat(fault(recorder)).startsWith("TreeRecorder " + bug.description);
        assertThat(fault(callback)).startsWith("ClusterTree.watch callback " + bug.description);
        if (bug == Bug.BLOCK) {
            assertThat(fault(PLUGIN)).startsWith("ClusterTree future callback " + bug.description);
        } else {
            assertThatThrownBy(chained::join).hasCauseInstanceOf(LinkageError.class);
        }
        node.tree.removeListener(listener);
        node.tree.removeRecorder(recorder);
        watch.close();
        done(node.tree.put("third", bytes("3")));
        assertThat(node.fatal).isEmpty();
    }

    @Test
    void aPluginReceivesResultsAndRefusals() throws Exception {
        var tree = new BundleTree(nodes.start(1).tree, new Holdings(), PLUGIN);
        assertThat(done(tree.mkdir("directory"))).isEqualTo(tree.status().version());
        assertThat(error(tree.mkdir("directory"))).isEqualTo(TreeError.EEXIST);
        assertThat(tree.update("file", _ -> bytes("edited"))).isTrue();
        assertThat(tree.content("file")).isEqualTo(bytes("edited"));
    }

    @Test
    void aPluginWithTooManyUndeliveredResultsIsRefused() throws Exception {
        var results = new PluginResults(new PluginOrigin("com.example.backlog", "1.0.0", false));
        var first = new CompletableFuture<Long>();
        var _ = results.of(() -> first).thenRun(plugins.create(Runnable.class, Bug.BLOCK));
        first.complete(0L);
        CompletableFuture<Long> last;
        do {
            var change = new CompletableFuture<Long>();
            last = results.of(() -> change);
            change.complete(1L);
        } while (!last.isDone());
        assertThat(error(last)).isEqualTo(TreeError.EBUSY);
    }

    @Test
    void aListenerThatFallsBehindLearnsThatAllHasChanged() throws Exception {
        var gate = new Semaphore(0);
        var calls = new LinkedBlockingQueue<String>();
        try (var listener = new QueuedListener(plugin(TreeListener.class, (method, _) -> {
            calls.add(method);
            gate.acquireUninterruptibly();
        }))) {
            listener.changed(1);
            assertThat(calls.take()).isEqualTo("changed");
            for (int i = 0; i <= QueuedListener.MAX_WAITING; i++) {
                listener.changed(1);
            }
            gate.release(2);
            assertThat(calls.take()).isEqualTo("allChanged");
        }
    }

    @Test
    void aRecorderThatFallsBehindReceivesTheWholeTreeAgain() throws Exception {
        var node = nodes.start(1);
        var gate = new Semaphore(0);
        var found = new LinkedBlockingQueue<TreeStep>();
        var recorder = plugin(TreeRecorder.class, (_, arguments) -> {
            gate.acquireUninterruptibly();
            if (arguments[0] instanceof TreeStep.Found step) {
                found.add(step);
            }
        });
        node.tree.addRecorder(recorder, TestNode.PROMPT);
        long version = 0;
        for (int i = 0; i < 40; i++) {
            version = done(node.tree.put("large", new byte[1 << 20]));
        }
        gate.release(1000);
        assertThat(found.take().after().version()).isLessThan(version);
        assertThat(found.take().after().version()).isEqualTo(version);
        node.tree.removeRecorder(recorder);
    }

    @ParameterizedTest
    @EnumSource
    void faultyPastVersionsAreMissing(Bug bug) throws Exception {
        var past = new HistoryDirectory();
        var plugin = plugins.create(PastTrees.class, bug);
        past.bind(plugin);
        assertThat(past.entry(HistoryDirectory.NAME + "/1")).isEmpty();
        assertThat(fault(plugin)).startsWith("PastTrees.child " + bug.description);
        past.unbind(plugin);
        assertThat(past.isThere()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aFaultOfAStoreIsAFailureAndNotDamage(Bug bug) {
        var timeout = bug == Bug.BLOCK ? Duration.ofMillis(50) : Duration.ofMinutes(1);
        var store = new GuardedStore(plugins.create(TreeStore.class, bug), PLUGIN, timeout);
        assertThatThrownBy(store::load)
                .hasMessageContaining("TreeStore.load " + bug.description)
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.isDamage()).isFalse());
    }

    @Test
    void noCommitOvertakesABlockedOne() {
        var calls = new AtomicInteger();
        var entered = new Semaphore(0);
        var block = plugins.create(Runnable.class, Bug.BLOCK);
        var store = new GuardedStore(
                plugin(TreeStore.class, (_, _) -> {
                    calls.incrementAndGet();
                    entered.release();
                    block.run();
                }),
                PLUGIN,
                Duration.ofMillis(200));
        assertThatThrownBy(() -> store.commit(List.of(), Durability.POWER)).hasMessageContaining("did not return");
        entered.acquireUninterruptibly();
        assertThatThrownBy(() -> store.commit(List.of(), Durability.POWER)).isInstanceOf(StoreException.class);
        assertThat(calls).hasValue(1);
    }

    @Test
    void anErrorOfAStoreIsReportedAndTheNodeRecovers() throws Exception {
        var rows = new FakeStore();
        var failing = new AtomicBoolean();
        var store = (TreeStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {TreeStore.class}, (_, method, arguments) -> {
                    if (failing.get()) {
                        throw new LinkageError("a bug");
                    }
                    return method.invoke(rows, arguments);
                });
        var node = nodes.add(new TestNode(1, medium, rows, store, TestNode.DEADLINE_MILLIS))
                .quorate(true)
                .join();
        done(node.tree.mkdir("before"));
        failing.set(true);
        assertThat(error(node.tree.mkdir("during"))).isEqualTo(TreeError.EIO);
        node.until(_ -> node.tree.status().phase().startsWith("stopped: plugin "));
        assertThat(node.tree.problems()).extracting(TreeProblem::kind).contains(TreeProblem.STORE_FAILED);
        failing.set(false);
        node.until(_ -> rows.has("during"));
        assertThat(node.fatal).isEmpty();
    }

    @Test
    void theLocksAndWatchesOfAStoppedBundleAreReleased() throws Exception {
        var node = nodes.start(1);
        var holdings = new Holdings();
        var tree = new BundleTree(node.tree, holdings, PLUGIN);
        var calls = new AtomicInteger();
        tree.lock("closed", Duration.ZERO).close();
        var lock = tree.lock("open", Duration.ZERO);
        var other = node.tree.lock("other", Duration.ZERO);
        tree.watch("file", calls::incrementAndGet);

        assertThat(holdings.release()).containsExactly("priv/lock/open");
        assertThat(lock.isHeld()).isFalse();
        assertThat(other.isHeld()).isTrue();
        node.tree.lock("open", Duration.ofSeconds(60)).close();
        tree.watch("file", calls::incrementAndGet);
        done(node.tree.put("file", bytes("1")));
        assertThat(calls).hasValue(0);
        assertThatThrownBy(() -> tree.lock("late", Duration.ZERO)).isInstanceOf(TreeException.class);
        node.until(_ -> !node.has("priv/lock/late"));
    }
}
