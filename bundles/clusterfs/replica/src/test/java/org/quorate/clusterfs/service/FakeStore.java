package org.quorate.clusterfs.service;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/** A store in memory that keeps what was committed, and nothing else. */
final class FakeStore implements TreeStore {
    /** The folder of what a node keeps beside its store. */
    final Path state = Path.of("target", "state", UUID.randomUUID().toString());

    final TreeMap<Long, StoredEntry> rows = new TreeMap<>();
    final List<Integer> batches = new ArrayList<>();
    private Durability last = Durability.POWER;
    private final Semaphore gate = new Semaphore(1);
    private volatile Set<Durability> failing = Set.of();

    /** Why it cannot be read, until it is replaced. */
    volatile @Nullable StoreException damage;

    /** How often it was replaced. */
    volatile int replaced;

    /** Returns the store of a node that has been in a confirmed majority, so that it confirms one without absent nodes. */
    static FakeStore established() {
        var store = new FakeStore();
        var tree = Tree.empty().inRing(1);
        store.rows.put(0L, Rows.version(tree));
        var mark = new VersionMark(store.state, true, _ -> () -> {});
        mark.complete();
        mark.stored(tree.version());
        mark.close();
        return store;
    }

    /** From now on commits wait. */
    void hold() {
        gate.acquireUninterruptibly();
    }

    /** Commits go on. */
    void release() {
        gate.release();
    }

    /** From now on commits fail. */
    void fail() {
        failing = Set.of(Durability.values());
    }

    /** From now on the fsync of a commit fails, after its rows are written. */
    void failToForce() {
        failing = Set.of(Durability.POWER);
    }

    /** From now on they are made again. */
    void mend() {
        failing = Set.of();
    }

    @Override
    public synchronized List<StoredEntry> load() throws StoreException {
        checkDamage();
        return List.copyOf(rows.values());
    }

    @Override
    public void commit(List<StoreChange> batch, Durability durability) throws StoreException {
        gate.acquireUninterruptibly();
        try {
            checkDamage();
            if (failing.contains(durability)) {
                if (!failing.contains(Durability.PROCESS)) {
                    apply(batch, Durability.PROCESS);
                }
                throw new StoreException("config.db: cannot be written (SQLITE_FULL): the disk is full");
            }
            apply(batch, durability);
        } finally {
            gate.release();
        }
    }

    private void checkDamage() throws StoreException {
        var found = damage;
        if (found != null) {
            throw found;
        }
    }

    @Override
    public synchronized void replace(List<StoredEntry> all) throws StoreException {
        if (!failing.isEmpty()) {
            throw new StoreException("config.db.new: cannot be written (SQLITE_FULL): the disk is full");
        }
        damage = null;
        replaced++;
        rows.clear();
        all.forEach(row -> rows.put(row.inode(), row));
    }

    private synchronized void apply(List<StoreChange> batch, Durability durability) {
        batches.add(batch.size());
        last = durability;
        for (var change : batch) {
            switch (change) {
                case StoreChange.Put(var entry) -> rows.put(entry.inode(), entry);
                case StoreChange.Delete(long inode) -> rows.remove(inode);
            }
        }
    }

    /** That of the last commit. */
    synchronized Durability durability() {
        return last;
    }

    synchronized boolean has(String name) {
        return rows.values().stream().anyMatch(row -> row.name().equals(name));
    }
}
