package org.quorate.storage.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.quorate.spi.storage.StorageLock;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.VolumeClaim;
import org.quorate.storage.claims.Access;
import org.quorate.storage.claims.Claim;
import org.quorate.storage.claims.ClaimTable;
import org.quorate.storage.claims.ClaimTable.Entry;
import org.quorate.tree.TreeException;

/** The claims of one operation. A driver can change a volume only through one of these; see {@link Drivers#change}. */
final class HeldClaim implements VolumeClaim {
    /** Covers the withdrawal of a claim whose task has just ended, and the first round of a restarted node's guest monitor. */
    private static final Duration CONFLICT_TIMEOUT = Duration.ofSeconds(10);

    private static final long MIN_RETRY_MILLIS = 20;
    private static final long MAX_RETRY_MILLIS = 300;

    private final Claims claims;
    private final ClaimTable table;
    private final long guest;
    private final String operation;
    private final Duration timeout;
    private final Set<Entry> held = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    HeldClaim(Claims claims, long guest, String operation) {
        this.claims = claims;
        this.guest = guest;
        this.operation = operation;
        table = claims.table();
        timeout = claims.shorten(CONFLICT_TIMEOUT);
    }

    long guest() {
        return guest;
    }

    @Override
    public void add(Collection<String> volumes, Use use, Consumer<String> log)
            throws StorageException, InterruptedException {
        var access = switch (use) {
            case ATTACH -> Access.ATTACH;
            case READ -> Access.READ;
            case RUN -> Access.RUN;
            case DELETE -> Access.DELETE;
        };
        add(volumes, access, use == Use.READ || use == Use.RUN, log);
    }

    /**
     * Claims volumes. The processes are examined afterwards, because from then on no guest can start on the volumes.
     *
     * @param examine whether to refuse a volume that a process other than the guest's writes to
     */
    void add(Collection<String> volumes, Access access, boolean examine, Consumer<String> log)
            throws StorageException, InterruptedException {
        var wanted =
                claims.entries(access == Access.RUN ? ClaimTable.RUNNING : this, guest, access, volumes, operation);
        var foreign = wanted.stream()
                .map(Entry::claim)
                .filter(claim -> examine && !table.isRunningOn(claim))
                .toList();
        var added = acquire(wanted, log);
        boolean complete = false;
        try {
            for (var claim : foreign) {
                claims.requireNoWriter(claim, log);
            }
            if (access == Access.RUN) {
                claims.others().takeOver(wanted.stream().map(Entry::claim).toList());
            }
            complete = true;
        } finally {
            if (!complete) {
                withdraw(added);
            }
        }
    }

    /**
     * Publishes first and compares afterwards. The cluster orders all writes, so of two conflicting claims at least the later one sees the other,
     * and is withdrawn.
     */
    private List<Entry> acquire(List<Entry> wanted, Consumer<String> log)
            throws StorageException, InterruptedException {
        long start = System.nanoTime();
        for (boolean first = true; ; first = false) {
            requireOpen();
            // The first comparison only avoids writes while the other claim lasts.
            var conflict = first ? Optional.<String>empty() : claims.conflict(wanted, _ -> {});
            if (conflict.isEmpty()) {
                var added = table.add(wanted);
                added.stream().filter(entry -> entry.holder().equals(this)).forEach(held::add);
                boolean granted = false;
                try {
                    publish(wanted);
                    conflict = claims.conflict(wanted, log);
                    requireOpen();
                    granted = conflict.isEmpty();
                    if (granted) {
                        return added;
                    }
                } finally {
                    if (!granted) {
                        withdraw(added);
                    }
                }
            }
            if (System.nanoTime() - start >= timeout.toNanos()) {
                throw new StorageException(conflict.orElseThrow());
            }
            Thread.sleep(ThreadLocalRandom.current().nextLong(MIN_RETRY_MILLIS, MAX_RETRY_MILLIS));
        }
    }

    private void publish(List<Entry> entries) throws StorageException, InterruptedException {
        try {
            table.publish(entries);
        } catch (TreeException e) {
            throw new StorageException(
                    "cannot record the claim on " + entries.getFirst().claim().volume() + " in the cluster: "
                            + e.getMessage(),
                    e);
        }
    }

    private void withdraw(Collection<Entry> entries) {
        entries.forEach(held::remove);
        table.remove(entries);
    }

    @Override
    public Volume allocate(String storage, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException, InterruptedException {
        return claims.storage().changes().allocate(this, storage, name, format, bytes);
    }

    /** Creates a volume under a claim on its storage, which a claim on the volume replaces without a gap. */
    Volume create(String storage, boolean shared, StorageCalls.Call<Volume> allocation)
            throws StorageException, InterruptedException {
        var pending = acquire(List.of(entry(Access.CREATE, storage, shared)), _ -> {});
        try {
            var volume = allocation.call();
            var created = List.of(entry(Access.CHANGE, volume.id(), shared));
            held.addAll(table.add(created));
            try {
                table.publish(created);
            } catch (TreeException _) {
                // The caller must learn the name. Until the file is written, it shows the claim on the storage.
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return volume;
        } finally {
            withdraw(pending);
        }
    }

    private Entry entry(Access access, String volume, boolean shared) {
        return new Entry(this, new Claim(claims.node(), guest, access, volume, operation), shared);
    }

    /** Returns a storage's lock for a driver, which fails its checks unless this operation may change a volume. */
    StorageLock guard(StorageLock lock) {
        return () -> {
            var acquired = lock.acquire();
            return new StorageLock.Held() {
                @Override
                public void check() throws StorageException {
                    acquired.check();
                    requireChange();
                }

                @Override
                public void close() {
                    acquired.close();
                }
            };
        };
    }

    /** Throws unless this operation has a claim to create, change or delete a volume. */
    void requireChange() throws StorageException {
        requireOpen();
        if (held.stream()
                .map(entry -> entry.claim().access())
                .noneMatch(Set.of(Access.CREATE, Access.CHANGE, Access.DELETE)::contains)) {
            throw new IllegalStateException("the operation '" + operation + "' has not claimed the volume");
        }
    }

    @Override
    public void check() throws StorageException, InterruptedException {
        requireOpen();
        var entries = new ArrayList<>(held);
        publish(entries);
        var conflict = claims.conflict(entries, _ -> {});
        if (conflict.isPresent()) {
            // The other claim may be an attempt that is about to be withdrawn.
            acquire(entries, _ -> {});
        }
    }

    private void requireOpen() throws StorageException {
        if (closed || table.isClosed()) {
            throw new StorageException("the claims of the operation '" + operation + "' have ended"
                    + (closed ? "" : ", because the storage service was restarted") + "; try again");
        }
    }

    @Override
    public void close() {
        closed = true;
        withdraw(List.copyOf(held));
    }
}
