package org.quorate.storage.claims;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.storage.StorageException;
import org.quorate.storage.driver.KeyedLocks;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Keeps the claims of this node, and makes its files in the cluster file system show those on shared storage. Thread safe. */
public final class ClaimTable implements AutoCloseable {
    /** Holds the claims of running guests. */
    public static final Object RUNNING = new Object();

    /** Holds the claims of the operations that a restart has interrupted. */
    private static final Object INTERRUPTED = new Object();

    private static final System.Logger LOG = System.getLogger(ClaimTable.class.getName());
    private static final Duration REPAIR_DELAY = Duration.ofSeconds(2);
    private static final Duration FILE_TIMEOUT = Duration.ofMinutes(2);

    /** A claim, the object that holds it, and whether other nodes must see it. */
    public record Entry(Object holder, Claim claim, boolean shared) {}

    /** Examines the processes of this machine. */
    @FunctionalInterface
    public interface Processes {
        /** Throws if one may have a volume open. */
        void requireClosed(String volume) throws StorageException, InterruptedException;
    }

    private final ClaimFiles files;
    private final String self;
    private final Processes processes;
    private final BooleanSupplier renaming;
    private final Map<Long, Set<Entry>> byOwner = new HashMap<>();
    private final KeyedLocks writing = new KeyedLocks();
    private final ScheduledExecutorService publisher =
            Supervised.executor(Thread.ofVirtual().name("quorate-volume-claims").factory());

    /** Separate from the publisher, and on a platform thread, because it can block on a dead mount. */
    private final ScheduledExecutorService sweeper = Supervised.executor(
            Thread.ofPlatform().daemon().name("quorate-volume-claims-sweep").factory());

    private final DelayedTask repair = new DelayedTask(publisher, REPAIR_DELAY, this::repair);
    private final DelayedTask sweep = new DelayedTask(sweeper, REPAIR_DELAY, this::sweep);
    private final TreeWatch watch;

    /** Whether the claims of the previous process are in the table. Guarded by this object. */
    private boolean adopted;

    /**
     * Takes over the claims that the previous process has published.
     *
     * @param renaming whether this node's files are not under its name yet
     */
    public ClaimTable(ClaimFiles files, String self, Processes processes, BooleanSupplier renaming) {
        this.files = files;
        this.self = self;
        this.processes = processes;
        this.renaming = renaming;
        try {
            adopt();
        } catch (TreeException _) {
            repair.request();
        }
        watch = files.tree().watch(ClaimFiles.DIRECTORY + "/" + self, repair::request);
    }

    /** Precedes every write, which would otherwise withdraw the claims of running guests that a rename has moved here. */
    private synchronized void adopt() throws TreeException {
        if (renaming.getAsBoolean()) {
            throw new TreeException(TreeError.EBUSY, "this node is being renamed");
        }
        if (adopted) {
            return;
        }
        for (long owner : files.owners(self)) {
            for (var claim : files.read(self, owner)) {
                put(new Entry(claim.access() == Access.RUN ? RUNNING : INTERRUPTED, claim, true));
            }
        }
        adopted = true;
        if (!select(entry -> entry.holder().equals(INTERRUPTED)).isEmpty()) {
            sweep.request();
        }
    }

    private synchronized boolean put(Entry entry) {
        return byOwner.computeIfAbsent(entry.claim().owner(), _ -> new LinkedHashSet<>())
                .add(entry);
    }

    /** Returns the entries for volumes with the same owner as that of a claim. */
    public List<Entry> near(Claim claim) {
        return of(claim.owner());
    }

    private synchronized List<Entry> of(long owner) {
        return List.copyOf(byOwner.getOrDefault(owner, Set.of()));
    }

    /** Returns whether the guest of a claim runs on its volume on this node. */
    public boolean isRunningOn(Claim claim) {
        return near(claim).stream()
                .map(Entry::claim)
                .anyMatch(other -> other.access() == Access.RUN
                        && other.guest() == claim.guest()
                        && other.volume().equals(claim.volume()));
    }

    /** Returns the matching entries. */
    public synchronized List<Entry> select(Predicate<Entry> test) {
        return byOwner.values().stream().flatMap(Set::stream).filter(test).toList();
    }

    /** Adds entries without publishing them, and returns those that are new. */
    public List<Entry> add(Collection<Entry> entries) {
        var added = new ArrayList<Entry>();
        for (var entry : entries) {
            if (put(entry)) {
                added.add(entry);
            }
        }
        return added;
    }

    /** Removes entries. Other nodes see that shortly afterwards, or when quorum returns. */
    public void remove(Collection<Entry> entries) {
        synchronized (this) {
            for (var entry : entries) {
                byOwner.computeIfPresent(entry.claim().owner(), (_, held) -> {
                    held.remove(entry);
                    return held.isEmpty() ? null : held;
                });
            }
        }
        publishLater(entries);
    }

    /** Publishes the files of some entries in the background. */
    public void publishLater(Collection<Entry> entries) {
        var owners = sharedOwners(entries);
        if (!owners.isEmpty()) {
            new DelayedTask(publisher, Duration.ZERO, () -> publishQuietly(owners)).request();
        }
    }

    /** Publishes the files of some entries. Afterwards, this node sees every claim that another node published before them. */
    public void publish(Collection<Entry> entries) throws TreeException, InterruptedException {
        var owners = sharedOwners(entries);
        if (!owners.isEmpty()) {
            ClusterTree.await(files.tree().sync()); // The comparison with the files needs their current content.
        }
        for (long owner : owners) {
            publish(owner);
        }
    }

    /** The lock keeps an older state of the table from being written after a newer one. */
    private void publish(long owner) throws TreeException, InterruptedException {
        adopt();
        if (publisher.isShutdown() || !writing.acquire(Long.toString(owner), FILE_TIMEOUT)) {
            throw new TreeException(TreeError.EBUSY, "the storage service is stopping or overloaded");
        }
        try {
            files.write(
                    self,
                    owner,
                    of(owner).stream().filter(Entry::shared).map(Entry::claim).toList());
        } finally {
            writing.release(Long.toString(owner));
        }
    }

    private static Set<Long> sharedOwners(Collection<Entry> entries) {
        return entries.stream()
                .filter(Entry::shared)
                .map(entry -> entry.claim().owner())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void publishQuietly(Set<Long> owners) {
        try {
            for (long owner : owners) {
                publish(owner);
            }
        } catch (TreeException _) {
            repair.request();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Corrects the files after a failed write, a merge, or an operator's release. */
    private void repair() {
        try {
            adopt();
            var owners = sharedOwners(select(Entry::shared));
            owners.addAll(files.owners(self));
            publishQuietly(owners);
        } catch (TreeException _) {
            repair.request();
        }
    }

    /** An interrupted operation may have left a writer behind, so its claim stays until at most its guest has the volume open. */
    private void sweep() {
        for (var entry : select(each -> each.holder().equals(INTERRUPTED))) {
            var claim = entry.claim();
            try {
                if (claim.access().isExclusive() && !isRunningOn(claim)) {
                    processes.requireClosed(claim.volume());
                    LOG.log(
                            System.Logger.Level.WARNING,
                            claim.holder() + " was interrupted while it changed " + claim.volume()
                                    + "; if no guest has that volume, delete it with 'pvesm free'");
                }
                remove(List.of(entry));
            } catch (StorageException _) {
                sweep.request();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Returns whether the service has stopped, so that its claims are no longer maintained. */
    public boolean isClosed() {
        return publisher.isShutdown();
    }

    /** Stops publishing. The files stay for the next instance. */
    @Override
    public void close() {
        watch.close();
        publisher.shutdownNow();
        sweeper.shutdownNow();
    }
}
