package org.quorate.storage.service;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.driver.KeyedLocks;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Provides the lock of each storage. That of a shared storage has the name that Proxmox VE uses. */
final class StorageLocks {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClusterTree tree;
    private final KeyedLocks local = new KeyedLocks();

    StorageLocks(ClusterTree tree) {
        this.tree = tree;
    }

    StorageLock of(StorageSettings storage) {
        return () -> storage.shared() ? inCluster("storage-" + storage.id()) : onNode(storage.id());
    }

    private StorageLock.Held inCluster(String name) throws StorageException, InterruptedException {
        try {
            var lock = tree.lock(name, TIMEOUT);
            return new Acquisition(lock::isHeld, lock::close);
        } catch (TreeException e) {
            throw new StorageException("cannot take the cluster lock " + name + ": " + e.getMessage(), e);
        }
    }

    private StorageLock.Held onNode(String id) throws StorageException, InterruptedException {
        if (!local.acquire(id, TIMEOUT)) {
            throw new StorageException("another operation holds its lock; try again later");
        }
        var open = new AtomicBoolean(true);
        return new Acquisition(open::get, () -> {
            if (open.getAndSet(false)) {
                local.release(id);
            }
        });
    }

    private record Acquisition(BooleanSupplier valid, Runnable release) implements StorageLock.Held {
        @Override
        public void check() throws StorageException {
            if (!valid.getAsBoolean()) {
                throw new StorageException("its lock was lost; check quorum and try again");
            }
        }

        @Override
        public void close() {
            release.run();
        }
    }
}
