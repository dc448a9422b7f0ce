package org.quorate.storage.service;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.driver.FileDriver;
import org.quorate.support.SpaceReserve;

/** Measures a storage while a volume is filled: the more often, the closer it is to its reserve. */
final class SpaceWatch implements SpaceGuard {
    /** Other types have set the whole volume aside when they allocated it, or do not say. */
    private static final Set<String> THIN_TYPES = Set.of("lvmthin", "rbd");

    /** No copy is expected to write faster: 2 GiB per second. */
    private static final long MAX_BYTES_PER_MILLI = 2 << 20;

    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

    private final Drivers drivers;
    private final Optional<StorageSettings> storage;
    private long due = System.nanoTime();

    SpaceWatch(Drivers drivers, Optional<StorageSettings> storage) {
        this.drivers = drivers;
        this.storage =
                storage.filter(found -> FileDriver.TYPES.contains(found.type()) || THIN_TYPES.contains(found.type()));
    }

    @Override
    public void check() throws StorageException, InterruptedException {
        if (storage.isEmpty() || System.nanoTime() - due < 0) {
            return;
        }
        long start = System.nanoTime();
        long spare = Long.MAX_VALUE;
        var usage = measure(storage.get());
        if (usage.isPresent()) {
            long reserve = SpaceReserve.bytes(usage.get().total());
            spare = usage.get().available() - reserve;
            if (spare < 0) {
                throw new StorageException(SpaceReserve.exhausted(
                        "storage '" + storage.get().id() + "'", usage.get().available(), reserve));
            }
        }
        due = start
                + Duration.ofMillis(Math.min(spare / MAX_BYTES_PER_MILLI, MAX_INTERVAL.toMillis()))
                        .toNanos();
    }

    /** A storage that the copy keeps too busy to answer is no reason to give the copy up. */
    private Optional<StorageUsage> measure(StorageSettings settings) throws InterruptedException {
        try {
            return drivers.usage(settings, false);
        } catch (StorageException _) {
            return Optional.empty();
        }
    }
}
