package org.quorate.guest.service;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.storage.StorageException;
import org.quorate.storage.VolumeClaim;
import org.quorate.storage.Volumes;
import org.quorate.tree.Author;

/**
 * The services with which this node runs guests. A supplier returns empty while its bundle is stopped.
 *
 * @param changed receives a guest whose state may have changed; does not block
 */
record GuestHost(
        GuestFiles files,
        Reservations reservations,
        Function<GuestType, Optional<GuestRuntime>> runtimes,
        Supplier<Optional<Volumes>> storage,
        ActiveVolumes active,
        ProxmoxHost proxmox,
        Consumer<Occurrence> events,
        Consumer<GuestId> changed,
        ReplicaCheck replicas,
        BootGate gate) {
    /** How long an operator's request waits for another operation on the same guest. */
    static final Duration BUSY_TIMEOUT = Duration.ofSeconds(10);

    /** These operations cancel a backup that holds the guest. They would otherwise fail, or delay the shutdown of the machine. */
    private static final Set<String> BEFORE_BACKUP = Set.of("shutdown", "HA start", "HA stop", "HA recovery");

    /** Returns the node's state directory. */
    Path state() {
        return replicas.state();
    }

    ReservedGuest reserve(GuestId guest, String operation, Duration timeout)
            throws GuestException, InterruptedException {
        if (BEFORE_BACKUP.contains(operation)) {
            reservations.cancel(guest, GuestBackup.OPERATION::equals);
        }
        reservations.acquire(guest, operation, timeout);
        return new ReservedGuest(this, guest);
    }

    ContainedRuntime runtime(GuestType type) throws GuestException {
        return new ContainedRuntime(runtimes.apply(type)
                .orElseThrow(() -> new GuestException(
                        Kind.UNSUPPORTED,
                        "node " + files.node() + " has no runtime for guests of type " + type.id()
                                + "; start the bundle org.quorate.guest." + type.id())));
    }

    /** Returns the runtime, if this machine has its programs. */
    ContainedRuntime availableRuntime(GuestId guest) throws GuestException, InterruptedException {
        var runtime = runtime(guest.type());
        var problem = runtime.unavailable();
        if (problem.isPresent()) {
            throw guest.error(Kind.UNSUPPORTED, problem.get());
        }
        return runtime;
    }

    Volumes volumes() throws StorageException {
        return storage.get()
                .orElseThrow(() -> new StorageException(
                        "node " + files.node() + " has no storage service; start the bundle org.quorate.storage"));
    }

    /** Returns the volume claims of the operation that has reserved a guest. */
    VolumeClaim claim(GuestId guest) throws StorageException {
        return reservations.claim(guest, volumes());
    }

    /** Returns the guest's process. One that Proxmox VE has started counts, so that no caller starts the guest a second time. */
    Optional<GuestActivity> activity(GuestId guest) throws GuestException, InterruptedException {
        var own = runtime(guest.type()).activity(guest.id());
        return own.isPresent() ? own : proxmox.activity(guest);
    }

    /** Lists the guests of a type for which {@link #activity} may find a process. */
    Set<Long> mayRun(GuestType type) throws GuestException, InterruptedException {
        var guests = new HashSet<>(runtime(type).running());
        guests.addAll(proxmox.mayRun(type));
        return guests;
    }

    /** Records the event {@code guest.NAME}, with the user who is bound to this thread. */
    void record(GuestId guest, String name, Severity severity, String message) {
        events.accept(Occurrence.of("guest." + name, severity, message)
                .with("guest", guest.id())
                .with("type", guest.type().id())
                .withActor(Author.current().map(Author::user).orElse("")));
    }
}
