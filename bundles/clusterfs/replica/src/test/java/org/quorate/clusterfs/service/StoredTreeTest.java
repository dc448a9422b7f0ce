package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.PROMPT;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.tree.TreeError;

/** What the service has on its disk, and what it does when that fails. */
@Timeout(300)
class StoredTreeTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @Test
    void waitingChangesShareOneCommit() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("f"));
        node.store.hold();
        var first = node.tree.write("f", 0, bytes("0"));
        node.until(told -> told.tree.status().version() == 3);
        var futures = new ArrayList<CompletableFuture<Long>>();
        for (int i = 1; i <= 100; i++) {
            futures.add(node.tree.write("f", i, bytes("x")));
        }
        node.until(told -> told.tree.status().version() == 103);
        assertThat(first).isNotDone();
        assertThat(futures).noneMatch(CompletableFuture::isDone);
        int before = node.store.batches.size();
        node.store.release();
        for (var future : futures) {
            done(future);
        }
        assertThat(node.store.batches.size() - before).isLessThanOrEqualTo(2);
        assertThat(node.store.batches.getLast()).as("one row and the version").isEqualTo(2);
    }

    @Test
    void anEmptyFileIsAnsweredBeforeItIsCommittedAndForcedAMomentLater() throws Exception {
        var node = nodes.start(1);
        node.store.hold();
        done(node.tree.create("f"));
        assertThat(node.store.has("f")).isFalse();
        node.store.release();
        node.until(told -> told.store.has("f"));
        node.until(told -> told.store.durability() == Durability.POWER);
    }

    @Test
    void anAcknowledgedWriteIsSynced() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("f"));
        done(node.tree.write("f", 0, bytes("x")));
        assertThat(node.store.durability()).isEqualTo(Durability.POWER);
        done(node.tree.mkdir("priv"));
        assertThat(node.store.durability()).isEqualTo(Durability.POWER);
    }

    @Test
    void closingSyncsTheLastCommit() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("f"));
        node.close();
        assertThat(node.store.durability()).isEqualTo(Durability.POWER);
    }

    @Test
    void aStoreThatFailsEndsAllChangesHereAndOnlyHere() throws Exception {
        var node = nodes.start(1);
        var other = nodes.start(2);
        done(node.tree.create("f"));
        node.store.fail();
        assertThat(error(node.tree.mkdir("g"))).isEqualTo(TreeError.EIO);
        assertThat(error(node.tree.create("h"))).isEqualTo(TreeError.EIO);
        node.until(told -> told.tree.status().phase().startsWith("stopped: config.db"));
        assertThat(node.has("f")).isTrue();
        assertThat(node.store.has("g")).isFalse();
        other.until(told -> told.tree.status().members().equals(List.of(2)));
        done(other.tree.create("i"));
    }

    @Test
    void aDamagedStoreStopsANodeThatIsAlone() throws Exception {
        var store = new FakeStore();
        store.rows.put(0L, new StoredEntry(0, 0, 5, 1, 1, 4, "__version__", new byte[0]));
        store.rows.put(3L, new StoredEntry(3, 2, 3, 1, 1, 8, "x", new byte[0]));
        var node = nodes.load(1, store).configured(1);
        node.until(_ -> !node.fatal.isEmpty());
        assertThat(node.fatal).singleElement().asString().contains("row 3 ('x') is in directory 2, which is missing");
        assertThat(store.rows).hasSize(2);
        assertThat(store.replaced).isZero();
    }

    @Test
    void damageThatStopsTheNodeIsNotLoggedASecondTime() throws Exception {
        var logged = new CopyOnWriteArrayList<String>();
        var logger = Logger.getLogger(Health.class.getName());
        logger.setFilter(record -> logged.add(new SimpleFormatter().formatMessage(record)));
        try {
            var store = new FakeStore();
            store.damage = StoreException.damaged("lonely.db: is damaged", null);
            var node = nodes.load(1, store);
            node.until(_ -> node.tree.problems().toString().contains("lonely.db"));
            node.configured(1).until(_ -> !node.fatal.isEmpty());
            assertThat(node.fatal).singleElement().asString().contains("lonely.db");
            assertThat(logged).noneMatch(line -> line.contains("lonely.db"));
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void aDamagedStoreIsReplacedByTheTreeOfAMajorityAndNotByThatOfOneOther() throws Exception {
        var store = new FakeStore();
        store.damage = StoreException.damaged("config.db: is damaged", null);
        var first = nodes.start(1).configured(3);
        done(first.tree.put("a", bytes("1")));
        var damaged = nodes.load(3, store).configured(3).quorate(true).join();
        var steps = new CopyOnWriteArrayList<TreeStep>();
        damaged.tree.addRecorder(steps::add, PROMPT);
        damaged.until(node -> node.has("a") && node.tree.status().phase().contains("waiting for a majority"));
        assertThat(store.replaced).isZero();
        assertThat(steps).isEmpty();
        nodes.start(2).configured(3);
        damaged.until(_ -> store.has("a"));
        assertThat(steps.getFirst())
                .isInstanceOfSatisfying(
                        TreeStep.Found.class,
                        found -> assertThat(found.entries().get()).hasSize(1));
        assertThat(store.replaced).isEqualTo(1);
        done(damaged.tree.mkdir("b"));
        assertThat(store.has("b")).isTrue();
        assertThat(damaged.fatal).isEmpty();
    }

    @Test
    void aBitThatFlippedWhileANodeWasDownReachesNoOtherNode() throws Exception {
        var first = nodes.start(1).configured(3);
        var second = nodes.start(2).configured(3);
        var third = nodes.start(3).configured(3);
        done(first.tree.put("a", bytes("1")));
        second.until(node -> node.has("a")); // they may have joined only now
        third.until(node -> node.has("a"));
        first.close();
        var store = first.store;
        store.rows.replaceAll((inode, row) -> row.name().equals("a")
                ? new StoredEntry(inode, 0, row.version(), row.writer(), row.mtimeSeconds(), 8, "a", bytes("3"))
                : row);
        var again = nodes.load(1, store).configured(3).quorate(true);
        assertThat(again.has("a")).isFalse();
        again.join().until(node -> node.has("a") && store.replaced == 1);
        assertThat(again.text("a")).isEqualTo("1");
        assertThat(second.text("a")).isEqualTo("1");
    }

    @Test
    void aStoreThatIsFoundDamagedIsReplacedByTheTreeInMemory() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("a"));
        node.store.damage = StoreException.damaged("config.db: is damaged", null);
        done(node.tree.mkdir("b"));
        assertThat(node.store.replaced).isEqualTo(1);
        assertThat(node.store.has("a") && node.store.has("b")).isTrue();
    }

    @Test
    void aNodeComesBackWithItsTree() throws Exception {
        var node = nodes.start(1);
        done(node.tree.put("f", bytes("kept")));
        var checksum = node.tree.status().checksum();
        node.close();
        assertThat(medium.size()).isZero();
        var again = nodes.load(1, node.store).quorate(true);
        assertThat(again.tree.status().checksum()).isEqualTo(checksum);
        assertThat(again.text("f")).isEqualTo("kept");
        again.join();
        done(again.tree.put("f", bytes("new")));
    }

    @Test
    void temporaryFilesOfAnEarlierProcessAreRemoved() throws Exception {
        var node = nodes.start(1);
        done(node.tree.create(".put-1-7"));
        done(node.tree.create(".profile"));
        node.close();
        var again = nodes.load(1, node.store).quorate(true).join();
        again.until(told -> !told.has(".put-1-7"));
        assertThat(again.has(".profile")).isTrue();
    }

    @Test
    void anAdoptedCopyIsStored() throws Exception {
        var first = nodes.start(1);
        done(first.tree.put("a", bytes("1")));
        var second = nodes.start(2);
        second.until(node -> node.has("a"));
        done(second.tree.create("b"));
        first.until(node -> node.has("b"));
        second.close();
        var again = nodes.load(2, second.store);
        assertThat(again.text("a")).isEqualTo("1");
        assertThat(again.tree.status().checksum()).isEqualTo(first.tree.status().checksum());
    }
}
