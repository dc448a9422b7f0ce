package org.quorate.guest.ha;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.Migrations;
import org.quorate.guest.service.GuestConflicts;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.spi.ha.MovableRuntime;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.RuntimeMetadata;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volumes;

/** Starts, stops, moves and recovers the guests of one type for HA. The name of a resource is the VMID. Thread safe. */
abstract class GuestResources implements MovableRuntime {
    private static final System.Logger LOG = System.getLogger(GuestResources.class.getName());
    private static final Pattern VMID = Pattern.compile("[1-9][0-9]{2,8}");
    private static final Duration SHUTDOWN = Duration.ofSeconds(60);

    /** How long a forced stop waits for another operation before it kills the process. */
    private static final Duration BUSY = Duration.ofSeconds(5);

    /** The locks of operations that ended with the failed node. Others, such as {@code create}, mark an unusable guest. */
    private static final Set<String> STALE_LOCKS = Set.of(
            "backup",
            "mounted",
            "migrate",
            "clone",
            "rollback",
            "snapshot",
            "snapshot-delete",
            "suspending",
            "suspended");

    private final GuestType type;
    private final String self;
    private final GuestFiles files;
    private final GuestControl control;
    private final Volumes volumes;

    GuestResources(GuestType type, String self, GuestFiles files, GuestControl control, Volumes volumes) {
        this.type = type;
        this.self = self;
        this.files = files;
        this.control = control;
        this.volumes = volumes;
    }

    /** Returns the migration service, while this node has one. */
    abstract Optional<Migrations> migrations();

    /** Returns the service that knows which replicas are complete, if this type of guest has replicas. */
    Optional<ReplicaGuard> replicas() {
        return Optional.empty();
    }

    @Override
    public RuntimeMetadata metadata() {
        return new RuntimeMetadata(
                (type == GuestType.QEMU ? "A virtual machine" : "A container") + ", named by its VMID", List.of());
    }

    @Override
    public List<String> validate(Resource resource) {
        return isId(resource.name()) ? List.of() : List.of("the name must be a VMID from 100 to 999999999");
    }

    private static boolean isId(String name) {
        return VMID.matcher(name).matches();
    }

    private static long id(String name) throws GuestException {
        if (!isId(name)) {
            throw new GuestException(Kind.INVALID, "'" + name + "' is not a VMID");
        }
        return Long.parseLong(name);
    }

    @Override
    public Optional<Duration> timeout(Resource resource, Operation operation) {
        return switch (operation) {
            case START -> Optional.of(Duration.ofMinutes(5));
            case MOVE -> Optional.of(Duration.ofDays(1)); // local disks are copied
            case STOP, PROBE, MONITOR -> Optional.empty();
        };
    }

    @Override
    public Map<String, String> locations() {
        return files.locations();
    }

    @Override
    public Optional<Set<String>> mayRun() throws InterruptedException {
        try {
            return control.mayRun(type.id())
                    .map(ids -> ids.stream().map(String::valueOf).collect(Collectors.toSet()));
        } catch (GuestException _) {
            return Optional.empty(); // The probes report it.
        }
    }

    @Override
    public Optional<String> recoveryObstacle(String name, String node) {
        try {
            var conflict = new GuestConflicts(files.tree()).find(id(name));
            return conflict.isPresent()
                    ? conflict
                    : files.disks(id(name), replicas()).flatMap(disks -> disks.obstacle(node));
        } catch (GuestException | StorageException e) {
            return Optional.of("its configuration cannot be read: " + e.getMessage());
        }
    }

    @Override
    public List<String> recoveryOrder(String name) {
        try {
            return files.disks(id(name), replicas())
                    .map(DiskAccess::recoveryOrder)
                    .orElse(List.of());
        } catch (GuestException | StorageException _) {
            return List.of(); // This is an obstacle.
        }
    }

    @Override
    public Optional<StartObstacle> startObstacle(String name) throws InterruptedException {
        try {
            long id = id(name);
            var reason = control.startObstacle(id);
            return reason.isEmpty() ? Optional.empty() : Optional.of(new StartObstacle(reason.get(), isAllShared(id)));
        } catch (GuestException _) {
            return Optional.empty(); // The start reports it.
        }
    }

    /** Returns whether a guest can change its node without a copy of any volume. */
    private boolean isAllShared(long id) {
        try {
            return files.disks(id, Optional.empty())
                    .filter(DiskAccess::isAllShared)
                    .isPresent();
        } catch (StorageException _) {
            return false;
        }
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException {
        try {
            return isId(resource.name()) ? state(id(resource.name())) : new ResourceAnswer.Stopped();
        } catch (GuestException e) {
            return failed(e);
        }
    }

    /** A reboot ends the process and starts another, so a guest without one has failed only if no operation is under way. */
    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout, Duration interval) throws InterruptedException {
        var answer = monitor(resource, timeout);
        if (!(answer instanceof ResourceAnswer.Stopped)) {
            return answer;
        }
        try (var _ = control.acquire(id(resource.name()), "HA monitor", timeout.dividedBy(2))) {
            return monitor(resource, timeout);
        } catch (GuestException e) {
            return e.kind() == Kind.CONFLICT ? new ResourceAnswer.Running() : answer;
        }
    }

    private ResourceAnswer state(long id) throws GuestException, InterruptedException {
        var activity = control.activity(type.id(), id).orElse(null);
        if (activity == null) {
            return new ResourceAnswer.Stopped();
        }
        return activity.state().equals("inmigrate")
                ? new Failed("its process waits for an incoming migration", Remedy.HERE)
                : new ResourceAnswer.Running();
    }

    private static Failed failed(GuestException e) {
        return new Failed(
                String.valueOf(e.getMessage()), e.kind() == Kind.UNSUPPORTED ? Remedy.ELSEWHERE : Remedy.HERE);
    }

    /** Reserves a guest, and refuses one of the other type. */
    private GuestHandle acquire(long id, String operation, Duration timeout)
            throws GuestException, InterruptedException {
        var guest = control.acquire(id, operation, timeout);
        if (!guest.type().equals(type.id())) {
            guest.close();
            throw new GuestException(Kind.NOT_FOUND, "guest " + id + " is of another type than " + type.haId(id));
        }
        return guest;
    }

    private Consumer<String> log(String name) {
        return line -> LOG.log(Level.INFO, "ha: guest {0}: {1}", name, line);
    }

    @Override
    public ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException {
        try (var guest =
                MigrationLock.await(left -> acquire(id(resource.name()), "HA start", left), timeout.dividedBy(2))) {
            guest.start(log(resource.name()));
            return state(id(resource.name()));
        } catch (GuestException e) {
            return failed(e);
        } catch (InterruptedException e) {
            return failed(control.cancellation(e));
        }
    }

    @Override
    public ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException {
        return shutdown(resource.name(), timeout.dividedBy(2), timeout);
    }

    @Override
    public ResourceAnswer shutdown(String name, Duration grace, Duration timeout) throws InterruptedException {
        try {
            long id = id(name);
            try (var guest = acquire(
                    id, "HA stop", grace.isZero() ? BUSY : timeout.minus(grace).dividedBy(2))) {
                guest.shutdown(grace, true, log(name));
            } catch (GuestException e) {
                if (!grace.isZero() && e.kind() != Kind.NOT_FOUND) {
                    throw e;
                }
                kill(id, e);
            }
            return state(id);
        } catch (GuestException e) {
            return failed(e);
        }
    }

    /** Ends the process without a reservation. Self-fencing must not wait for an operation that is blocked by the lost quorum. */
    private void kill(long id, GuestException cause) throws GuestException, InterruptedException {
        var process = control.activity(type.id(), id).flatMap(activity -> ProcessHandle.of(activity.pid()));
        if (process.isPresent()) {
            LOG.log(Level.WARNING, "ha: killing the process of {0}: {1}", type.haId(id), cause.getMessage());
            process.get().destroyForcibly();
            process.get()
                    .onExit()
                    .completeOnTimeout(process.get(), BUSY.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
    }

    @Override
    public Optional<String> move(String name, String target, boolean live, Duration timeout)
            throws InterruptedException {
        try {
            long id = id(name);
            var conflict = new GuestConflicts(files.tree()).find(id);
            if (conflict.isPresent()) {
                return conflict;
            }
            if (isAllShared(id) && control.startObstacle(id).isPresent()) {
                return handOver(id, target);
            }
            var service = migrations()
                    .orElseThrow(() -> new GuestException(Kind.UNSUPPORTED, "this node has no migration service"));
            boolean online = live
                    && type == GuestType.QEMU
                    && control.activity(type.id(), id).isPresent();
            if (online) {
                service.migrate(type.id(), id, target, Map.of("online", "1", "with-local-disks", "1"), log(name));
            } else {
                service.relocate(type.id(), id, target, SHUTDOWN, log(name));
            }
            return Optional.empty();
        } catch (GuestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Moves only the configuration of a stopped guest. A migration would fail, because it examines the volumes on this node. */
    private Optional<String> handOver(long id, String target) throws GuestException, InterruptedException {
        try (var guest = acquire(id, "HA move", BUSY)) {
            if (guest.settings().containsKey("lock")
                    || control.activity(type.id(), id).isPresent()) {
                return Optional.of("it is locked, or has just been started");
            }
            var obstacle = recoveryObstacle(Long.toString(id), target);
            if (obstacle.isEmpty()) {
                guest.move(self, target);
            }
            return obstacle;
        } catch (InterruptedException e) {
            throw control.cancellation(e);
        }
    }

    @Override
    public Optional<String> recover(String name, String source, Duration timeout) throws InterruptedException {
        try (var guest = acquire(id(name), "HA recovery", SHUTDOWN)) {
            // What is left of a migration from the failed node must not count as the running guest.
            guest.shutdown(Duration.ZERO, true, log(name));
            if (!guest.node().equals(self)) {
                requireCopies(id(name));
                guest.move(source, self);
            }
            var lock = guest.settings().getOrDefault("lock", "");
            if (STALE_LOCKS.contains(lock)) {
                guest.update(Map.of("lock", ""));
                LOG.log(Level.WARNING, "ha: removed the stale lock ''{0}'' of guest {1}", lock, name);
            }
            return Optional.empty();
        } catch (GuestException | FormatException | StorageException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            return Optional.of(String.valueOf(control.cancellation(e).getMessage()));
        }
    }

    /** A replication job that has never run must not take the configuration away from the only disks. */
    private void requireCopies(long id) throws FormatException, StorageException, InterruptedException {
        var disks = files.disks(id, replicas());
        var unshared = disks.isPresent() ? disks.get().unshared() : List.<GuestDisk>of();
        var guard = replicas();
        if (guard.isPresent()) {
            var copied = unshared.stream().filter(disk -> !disk.flag("shared", false));
            guard.get().requireCopies(id, copied.map(GuestDisk::volume).toList());
        }
        for (var disk : unshared) {
            if (volumes.find(disk.volume())
                    .filter(found -> !found.format().equals("unreadable"))
                    .isEmpty()) {
                throw new StorageException(self + " has no copy of " + disk.volume() + "; it has not been replicated");
            }
        }
    }
}
