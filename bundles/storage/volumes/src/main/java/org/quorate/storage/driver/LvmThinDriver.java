package org.quorate.storage.driver;

import java.util.List;
import java.util.Optional;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.VolumeGroup.LogicalVolume;

/** Keeps volumes in an LVM thin pool of one node. */
public final class LvmThinDriver extends LogicalVolumes {
    /**
     * The state of a thin pool.
     *
     * @param attributes the column {@code lv_attr} of lvs(8)
     * @param percent the used part of the data space; empty while the pool is inactive
     */
    private record Pool(String label, long bytes, String attributes, Optional<Double> percent) {
        void requireIntact() throws StorageException {
            if (attributes.startsWith("M", 8) || attributes.startsWith("F", 8)) {
                throw new StorageException("the metadata of the thin pool " + label
                        + " is full or damaged; repair it as lvmthin(7) describes");
            }
        }

        void requireSpace() throws StorageException {
            requireIntact();
            if (attributes.startsWith("D", 8) || percent.orElse(0.0) >= 100) {
                throw new StorageException(
                        "the thin pool " + label + " is full; delete volumes, or enlarge it with lvextend");
            }
            if (!attributes.startsWith("z", 7)) {
                throw new StorageException(
                        "the thin pool would show guests the data of deleted volumes; run: lvchange --zero y " + label);
            }
        }
    }

    /** Creates the driver. */
    public LvmThinDriver(StorageTools programs) {
        super(programs);
    }

    private static String poolName(StorageSettings storage) throws StorageException {
        if (storage.shared()) {
            throw new StorageException("nodes cannot share a thin pool; remove the key shared from storage.cfg");
        }
        return Keys.required(storage, "thinpool", VolumeGroup.NAME, "the name of a thin pool");
    }

    private Pool pool(StorageSettings storage) throws StorageException, InterruptedException {
        var group = group(storage);
        var name = poolName(storage);
        var label = group.name() + "/" + name;
        return group
                .report(
                        "lvs",
                        "lv_size,lv_attr,data_percent",
                        "[0-9]{1,18};[^;]+;([0-9]+\\.[0-9]+)?",
                        VolumeGroup.select("lv_name", name))
                .stream()
                .filter(row -> row.get(1).startsWith("t"))
                .map(row -> new Pool(
                        label,
                        Long.parseLong(row.get(0)),
                        row.get(1),
                        Optional.of(row.get(2)).filter(text -> !text.isEmpty()).map(Double::valueOf)))
                .findFirst()
                .orElseThrow(() -> new StorageException(
                        "the thin pool " + label + " does not exist; create it with lvcreate, or correct storage.cfg"));
    }

    @Override
    public void connect(StorageSettings storage) throws StorageException, InterruptedException {
        if (pool(storage).percent().isEmpty()) {
            group(storage).activateThin(poolName(storage));
        }
    }

    @Override
    public Optional<StorageUsage> usage(StorageSettings storage) throws StorageException, InterruptedException {
        var pool = pool(storage);
        pool.requireIntact();
        return pool.percent()
                .map(percent -> Math.round(percent / 100 * (double) pool.bytes()))
                .map(used -> new StorageUsage(pool.bytes(), used, pool.bytes() - used));
    }

    @Override
    List<LogicalVolume> members(StorageSettings storage) throws StorageException, InterruptedException {
        return group(storage).volumes(VolumeGroup.select("pool_lv", poolName(storage)));
    }

    @Override
    public Volume allocate(StorageSettings storage, Allocation request, StorageLock lock)
            throws StorageException, InterruptedException {
        var group = group(storage);
        pool(storage).requireSpace();
        try (var held = lock.acquire()) {
            var name = DiskNames.choose(request, group.names());
            held.check();
            group.createThin(poolName(storage), name, request.bytes(), OWNER_TAG + request.guest());
            return describe(storage, group, require(storage, name));
        }
    }

    @Override
    public void activate(StorageSettings storage, String name) throws StorageException, InterruptedException {
        group(storage).activateThin(DiskNames.valid(name));
    }

    @Override
    void grow(StorageSettings storage, LogicalVolume volume, long bytes, StorageLock lock)
            throws StorageException, InterruptedException {
        pool(storage).requireSpace();
        try (var held = lock.acquire()) {
            held.check();
            group(storage).extend(volume.name(), bytes, List.of());
        }
    }

    @Override
    public void free(StorageSettings storage, String name, StorageLock lock)
            throws StorageException, InterruptedException {
        if (lookUp(storage, name).isPresent()) {
            remove(group(storage), name, lock);
        }
    }
}
