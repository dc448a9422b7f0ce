package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.tasks.Cancellation;

/** Starts and stops a guest while holding its reservation. */
final class ReservedGuest implements GuestHandle {
    private static final Logger LOG = System.getLogger(ReservedGuest.class.getName());
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

    private final GuestHost host;
    private final GuestId guest;
    private final AtomicBoolean closed = new AtomicBoolean();

    ReservedGuest(GuestHost host, GuestId guest) {
        this.host = host;
        this.guest = guest;
    }

    @Override
    public String type() {
        return guest.type().id();
    }

    @Override
    public String node() throws GuestException {
        return host.files().anywhere(guest).node();
    }

    @Override
    public Map<String, String> settings() throws GuestException {
        return host.files().anywhere(guest).settings();
    }

    @Override
    public void update(Map<String, String> changes) throws GuestException, InterruptedException {
        requireOpen();
        var file = host.files().committed(guest);
        var edit = file.edit();
        for (var change : new TreeMap<>(changes).entrySet()) {
            try {
                if (change.getValue().isEmpty()) {
                    edit.remove(change.getKey());
                } else {
                    edit.set(change.getKey(), change.getValue());
                }
            } catch (FormatException e) {
                throw guest.error(Kind.INVALID, e);
            }
        }
        host.files().write(file, edit);
    }

    @Override
    public void move(String from, String to) throws GuestException, InterruptedException {
        requireOpen();
        if (!NODE.matcher(from).matches() || !NODE.matcher(to).matches()) {
            throw guest.error(Kind.CONFLICT, "cannot move from '" + from + "' to '" + to + "': invalid node name");
        }
        requireNotCancelled();
        host.files().move(guest, from, to);
    }

    @Override
    public GuestSpec prepare(Map<String, String> overrides) throws GuestException, InterruptedException {
        requireOpen();
        requireNoProxmoxProcess();
        var file = host.files().anywhere(guest);
        var settings = new TreeMap<>(file.settings());
        overrides.forEach((key, value) -> settings.compute(key, (_, _) -> value.isEmpty() ? null : value));
        requireSupported(file, settings);
        new GuestClaims(host, guest).receive(settings);
        return activate(file, settings);
    }

    private void requireSupported(GuestFile file, Map<String, String> settings)
            throws GuestException, InterruptedException {
        file.requireValid();
        var spec = new GuestSpec(guest.id(), settings, file.config().current().lxc(), Map.of());
        Settings.refuse(guest, Kind.UNSUPPORTED, host.availableRuntime(guest).check(spec));
    }

    private GuestSpec activate(GuestFile file, Map<String, String> settings)
            throws GuestException, InterruptedException {
        var disks = Disks.attached(guest, settings);
        host.active().add(guest, disks.stream().map(GuestDisk::volume).toList());
        var volumes = new TreeMap<String, Volume>();
        for (var disk : disks) {
            volumes.put(disk.key(), activateRecorded(disk));
        }
        if (disks.stream().anyMatch(GuestDisk::isCloudInit)) {
            volumes.putAll(new Snippets(host, guest).find(settings));
        }
        return new GuestSpec(guest.id(), settings, file.config().current().lxc(), volumes);
    }

    /** Claims one volume for reading, and activates it. The monitor deactivates it once the guest is stopped and no longer reserved. */
    Volume activate(GuestDisk disk) throws GuestException, InterruptedException {
        new GuestClaims(host, guest).read(disk);
        host.active().add(guest, List.of(disk.volume()));
        return activateRecorded(disk);
    }

    private Volume activateRecorded(GuestDisk disk) throws GuestException, InterruptedException {
        try {
            var volumes = host.volumes();
            if (disk.isCloudInit()
                    && Disks.isOwned(guest, disk)
                    && volumes.find(disk.volume()).isEmpty()
                    && volumes.outage(disk.volume()).isEmpty()) {
                var id = disk.volumeId().orElseThrow();
                volumes.allocate(
                        id.storage(), guest.id(), Optional.of(id.name()), Optional.empty(), CloudInit.VOLUME_BYTES);
            }
            requireExisting(disk);
            return volumes.activate(disk.volume());
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, disk.key() + ": " + e.getMessage());
        }
    }

    /** Blames the storage for a missing volume if that is not mounted. */
    private void requireExisting(GuestDisk disk) throws GuestException, StorageException, InterruptedException {
        try {
            Disks.requireExisting(host.volumes(), guest, disk);
        } catch (GuestException e) {
            throw host.volumes()
                    .outage(disk.volume())
                    .filter(_ -> !disk.isHostPath())
                    .map(outage -> guest.error(
                            e.kind(), disk.key() + ": volume " + disk.volume() + " does not exist; " + outage))
                    .orElse(e);
        }
    }

    @Override
    public void start(Consumer<String> log) throws GuestException, InterruptedException {
        start(false, log);
    }

    /** Starts the guest, and returns false if it was already running. */
    boolean start(boolean skipLock, Consumer<String> log) throws GuestException, InterruptedException {
        return startWith(Map.of(), log, file -> {
            requireStartable(file, skipLock);
            return applyPending(file, log);
        });
    }

    /**
     * Starts a guest that was stopped only for a backup. Its pending changes stay pending: they could delete a disk before it is saved, or
     * prevent the start.
     *
     * @param overrides replace settings for this run
     */
    void startUnchanged(Map<String, String> overrides, Consumer<String> log)
            throws GuestException, InterruptedException {
        startWith(overrides, log, file -> {
            requireRestartable(file);
            return file;
        });
    }

    /** Checks a stopped guest, and returns the configuration to start it with. */
    @FunctionalInterface
    private interface Preparation {
        GuestFile apply(GuestFile file) throws GuestException, InterruptedException;
    }

    private boolean startWith(Map<String, String> overrides, Consumer<String> log, Preparation preparation)
            throws GuestException, InterruptedException {
        requireOpen();
        try {
            host.files().sync(guest);
            new GuestConflicts(host.files().tree()).awaitMerge(guest);
            var file = host.files().local(guest);
            if (host.activity(guest).isPresent()) {
                return false;
            }
            launch(preparation.apply(file), overrides, log);
        } catch (GuestException e) {
            host.record(guest, "failed", Severity.ERROR, "start failed: " + e.getMessage());
            throw e;
        }
        host.record(guest, "started", Severity.INFO, guest + " was started");
        return true;
    }

    /** Checks the settings that the next start would use. */
    void requireStartable(GuestFile file, boolean skipLock) throws GuestException, InterruptedException {
        requireNoObstacle(file, skipLock);
        requireSupported(file, file.config().next().asText());
    }

    /** Checks the settings that {@link #startUnchanged} would use. */
    void requireRestartable(GuestFile file) throws GuestException, InterruptedException {
        requireNoObstacle(file, false);
        requireSupported(file, file.settings());
    }

    private void requireNoObstacle(GuestFile file, boolean skipLock) throws GuestException, InterruptedException {
        if (file.isSet("template")) {
            throw new GuestException(Kind.CONFLICT, guest + " is a template, which cannot be started");
        }
        if (!skipLock) {
            file.requireUnlocked();
        }
        new GuestConflicts(host.files().tree()).requireNone(guest);
    }

    GuestFile applyPending(GuestFile file, Consumer<String> log) throws GuestException, InterruptedException {
        if (file.config().pending().isEmpty()
                && file.config().pendingDeletions().isEmpty()) {
            return file;
        }
        log.accept("applying the pending changes");
        var edit = new ConfigEdit(host, file);
        edit.applyPending(log);
        var written = edit.write(log);
        try {
            return edit.deleteDiscarded(written, log);
        } catch (GuestException e) {
            log.accept("WARN: "
                    + e.getMessage()); // The changes are applied, and an unused volume does not prevent a start.
            return host.files().committed(guest);
        }
    }

    /** Makes complete replicas the disks of a stopped guest, and refuses incomplete ones. */
    void adoptReplicas(GuestFile file, Consumer<String> log) throws GuestException, InterruptedException {
        try {
            if (guest.type() == GuestType.QEMU) {
                host.replicas().beforeStart(file, log);
            }
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, String.valueOf(e.getMessage()));
        }
    }

    /** If this fails, the monitor deactivates the volumes once the reservation ends. */
    private void launch(GuestFile file, Map<String, String> overrides, Consumer<String> log)
            throws GuestException, InterruptedException {
        runHook("pre-start", log);
        adoptReplicas(file, log);
        var settings = new TreeMap<>(file.settings());
        settings.putAll(overrides);
        new GuestClaims(host, guest).start(settings, log);
        var spec = activate(file, settings);
        // Activation can block for minutes, during which the guest can be recovered on another node.
        host.files().committed(guest);
        requireNotCancelled();
        host.runtime(guest.type()).start(spec, log);
        runHook("post-start", log);
    }

    void runHook(String phase, Consumer<String> log) throws GuestException, InterruptedException {
        new Snippets(host, guest).runHook(phase, log);
    }

    @Override
    public void shutdown(Duration timeout, boolean force, Consumer<String> log)
            throws GuestException, InterruptedException {
        shutdown(timeout, force, false, log);
    }

    /** Shuts down as the purpose of a task. Stopping that task ends the wait for the guest, and does not power it off. */
    void shutdownInTask(Duration timeout, boolean force, Consumer<String> log)
            throws GuestException, InterruptedException {
        shutdown(timeout, force, true, log);
    }

    private void shutdown(Duration timeout, boolean force, boolean stoppable, Consumer<String> log)
            throws GuestException, InterruptedException {
        requireOpen();
        var runtime = host.runtime(guest.type());
        var activity = runtime.activity(guest.id());
        if (activity.isEmpty()) {
            requireNoProxmoxProcess();
            cleanUp(log);
            return;
        }
        var state = activity.get().state();
        boolean paused = state.equals("paused") || HaltedGuests.STATES.contains(state);
        if (paused && !force) {
            throw new GuestException(
                    Kind.CONFLICT,
                    guest + (state.equals("paused") ? " is paused" : " has halted (" + state + ")")
                            + " and cannot shut down; resume or stop it");
        }
        runHook("pre-stop", log);
        boolean orderly;
        try (var _ = stoppable ? Cancellation.interruptible() : null) {
            orderly = !paused && !(force && timeout.isZero()) && requestShutdown(runtime, timeout, force, log);
        }
        if (stoppable && !orderly) {
            Cancellation.commit("it is powering " + guest + " off");
        }
        cleanUp(log);
        host.record(guest, "stopped", Severity.INFO, guest + (orderly ? " was shut down" : " was stopped"));
        runHook("post-stop", log);
    }

    private boolean requestShutdown(ContainedRuntime runtime, Duration timeout, boolean force, Consumer<String> log)
            throws GuestException, InterruptedException {
        String problem;
        try {
            if (runtime.shutdown(guest.id(), timeout)) {
                return true;
            }
            problem = guest + " did not shut down within " + timeout.toSeconds() + " s";
        } catch (GuestException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (!force) {
            throw new GuestException(Kind.FAILED, problem + "; to power it off, run " + guest.command("stop"));
        }
        log.accept(problem + "; stopping it");
        return false;
    }

    /** Ends the process if there is one, removes what it left behind and deactivates the volumes. */
    void cleanUp(Consumer<String> log) throws GuestException, InterruptedException {
        host.runtime(guest.type()).stop(guest.id());
        var volumes = host.active().exclusive(guest);
        if (!volumes.isEmpty() && host.storage().get().isEmpty()) {
            // The node is stopping, or the bundle is being replaced. The monitor tries again later.
            return;
        }
        for (var volume : volumes) {
            try {
                host.volumes().deactivate(volume);
            } catch (StorageException e) {
                var message = guest + ": " + volume + " stays active: " + e.getMessage();
                LOG.log(Level.WARNING, message);
                log.accept(message);
            }
        }
        host.storage().get().ifPresent(storage -> storage.markStopped(guest.id()));
        host.active().remove(guest);
    }

    void requireNoProxmoxProcess() throws GuestException {
        if (host.proxmox().activity(guest).isPresent()) {
            throw new GuestException(
                    Kind.CONFLICT,
                    guest + " was started by Proxmox VE; shut it down from inside, or with Proxmox VE's programs");
        }
    }

    private void requireOpen() {
        if (closed.get()) {
            throw new IllegalStateException("the reservation of " + guest + " has ended");
        }
        host.reservations().passTo(guest, Thread.currentThread());
    }

    /** A forced stop does not wait for an operation that ignores the interrupt, so that operation must not undo the stop. */
    private void requireNotCancelled() throws GuestException {
        if (host.reservations().isCancelled(guest)) {
            throw guest.error(Kind.CONFLICT, "the operation was cancelled by a stop request");
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            host.reservations().release(guest);
            host.changed().accept(guest);
        }
    }
}
