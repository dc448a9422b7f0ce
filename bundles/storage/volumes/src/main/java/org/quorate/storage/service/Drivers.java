package org.quorate.storage.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.quorate.pve.formats.StorageType;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.driver.FileDriver;
import org.quorate.storage.driver.LvmDriver;
import org.quorate.storage.driver.LvmThinDriver;
import org.quorate.storage.driver.RbdDriver;
import org.quorate.storage.service.StorageCalls.Call;
import org.quorate.storage.service.StorageCalls.Limits;
import org.quorate.tasks.Cancellation;

/** Selects the driver of a storage, and calls it with a timeout. Thread safe. */
final class Drivers {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CHANGE_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration DIRECTORY_TIMEOUT = Duration.ofHours(1);
    private static final long MIN_BYTES_PER_SECOND = 10 << 20;
    private static final Duration MAX_TIMEOUT = Duration.ofDays(30);

    /** A call of one driver. */
    @FunctionalInterface
    interface Operation<T> {
        T apply(StorageDriver driver) throws StorageException, InterruptedException;
    }

    /** A call of a driver that changes a volume. */
    @FunctionalInterface
    interface Change<T> {
        T apply(StorageDriver driver, StorageLock lock) throws StorageException, InterruptedException;
    }

    private record Plugin(String type, StorageDriver driver) {}

    private final FileDriver files;
    private final RbdDriver rbd;
    private final StorageLocks locks;
    private final Map<String, StorageDriver> block;
    private final StorageCalls calls = new StorageCalls();
    private final List<Plugin> plugins = new ArrayList<>();
    private final Map<String, Failure> connectFailures = new ConcurrentHashMap<>();

    private record Failure(StorageSettings storage, String message) {}

    Drivers(FileDriver files, LvmDriver lvm, LvmThinDriver thin, RbdDriver rbd, StorageLocks locks) {
        this.locks = locks;
        this.files = files;
        this.rbd = rbd;
        block = Map.of("lvm", lvm, "lvmthin", thin, "rbd", rbd);
    }

    RbdDriver rbd() {
        return rbd;
    }

    synchronized void add(String type, StorageDriver driver) {
        plugins.add(new Plugin(type, driver));
    }

    @SuppressWarnings("ReferenceEquality") // equals would call the plugin
    synchronized void remove(StorageDriver driver) {
        plugins.removeIf(plugin -> plugin.driver() == driver);
    }

    /** A plugin comes first, because plugins provided lvmthin and rbd before those were built in. */
    synchronized Optional<StorageDriver> of(String type) {
        return plugins.stream()
                .filter(plugin -> plugin.type().equals(type))
                .map(Plugin::driver)
                .findFirst()
                .or(() -> Optional.ofNullable(block.get(type)))
                .or(() -> StorageType.of(type).files() ? Optional.of(files) : Optional.empty());
    }

    /** Measures a storage. If it is not connected because the last attempt failed, throws that failure. */
    Optional<StorageUsage> usage(StorageSettings storage, boolean connect)
            throws StorageException, InterruptedException {
        var usage = call(
                storage, "usage", new Limits(storage, false, QUERY_TIMEOUT), connect, driver -> driver.usage(storage));
        var failure = connectFailures.get(storage.id());
        if (usage.isEmpty() && failure != null && failure.storage().equals(storage)) {
            throw new StorageException(failure.message());
        }
        return usage;
    }

    /** Connects a storage and performs a short operation. */
    <T> T query(StorageSettings storage, String name, Operation<T> operation)
            throws StorageException, InterruptedException {
        return call(storage, name, new Limits(storage, false, QUERY_TIMEOUT), true, operation);
    }

    /**
     * Connects a storage and changes a volume, which may include overwriting it or deleting a directory tree. Each change of a driver takes the
     * storage's lock as an argument, and only this method provides one, so no change is possible without a claim.
     */
    <T> T change(HeldClaim claim, StorageSettings storage, String name, long bytes, Change<T> change)
            throws StorageException, InterruptedException {
        claim.requireChange();
        query(storage, "connect", _ -> true); // detects a dead mount within the short timeout
        var timeout = bytes == 0
                ? DIRECTORY_TIMEOUT
                : CHANGE_TIMEOUT.plusSeconds(Math.min(bytes / MIN_BYTES_PER_SECOND, MAX_TIMEOUT.toSeconds()));
        return call(
                storage,
                name,
                new Limits(storage, true, timeout),
                false,
                driver -> change.apply(driver, claim.guard(locks.of(storage))));
    }

    /** Performs a short operation on a path, which can be on a dead mount. */
    <T> T onPath(String path, Call<T> call) throws StorageException, InterruptedException {
        return calls.builtIn(new Limits(path, false, QUERY_TIMEOUT), call);
    }

    /** Returns the first item whose path passes a short test. {@code target} identifies its storage or mount, which can be dead. */
    <T> Optional<T> firstOnPaths(List<T> items, Function<T, Object> target, StorageCalls.Test<T> test)
            throws StorageException, InterruptedException {
        return calls.first(items, item -> new Limits(target.apply(item), false, QUERY_TIMEOUT), test);
    }

    /** Returns whether a type has a built-in driver for block storage, on which each volume has one name. */
    boolean isBuiltInBlock(String type) {
        return of(type).filter(driver ->
                        driver instanceof LvmDriver || driver instanceof LvmThinDriver || driver instanceof RbdDriver)
                .isPresent();
    }

    /** Reads a path for a long time. Stopping the caller's task ends the call. */
    <T> T onPath(String path, Duration timeout, Call<T> call) throws StorageException, InterruptedException {
        try (var _ = Cancellation.interruptible()) {
            return calls.builtIn(new Limits(path, true, timeout), call);
        }
    }

    /** Connects a storage, and throws unless it is present. An invalid or unknown volume name is not the storage's fault. */
    void requirePresent(StorageSettings storage, String name) throws StorageException, InterruptedException {
        // A network file system answers a lookup from its cache, but asks the server for the usage.
        usage(storage, true);
        query(storage, "find", driver -> {
            if (driver instanceof FileDriver && !files.has(storage, name)) {
                files.requireMounted(storage);
            }
            return true;
        });
    }

    /** Explains why a connected storage has no usage. */
    String whyInactive(StorageSettings storage) throws StorageException {
        return of(storage.type()).orElse(null) instanceof FileDriver
                ? "cannot access the directory " + files.directory(storage) + "; create it, or allocate a volume"
                : "it is not active; allocate a volume first";
    }

    private <T> T call(StorageSettings storage, String name, Limits limits, boolean connect, Operation<T> operation)
            throws StorageException, InterruptedException {
        var driver = of(storage.type())
                .orElseThrow(() -> new StorageException(
                        "Quorate cannot read storage of type " + storage.type() + "; install a plugin for it"));
        Call<T> call = () -> {
            if (connect) {
                connect(driver, storage);
            }
            return operation.apply(driver);
        };
        return driver instanceof FileDriver
                        || driver instanceof LvmDriver
                        || driver instanceof LvmThinDriver
                        || driver instanceof RbdDriver
                ? calls.builtIn(limits, call)
                : calls.plugin(driver, name, limits, call);
    }

    private void connect(StorageDriver driver, StorageSettings storage) throws StorageException, InterruptedException {
        try {
            driver.connect(storage);
            connectFailures.remove(storage.id());
        } catch (StorageException e) {
            connectFailures.put(storage.id(), new Failure(storage, String.valueOf(e.getMessage())));
            throw e;
        }
    }
}
