package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.access.Pool;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.storage.Volume;
import org.quorate.tasks.Cancellation;

/** Claims an ID for a guest that is created, cloned or restored, and builds the guest in a task. Nothing remains if that fails. */
final class NewGuest {
    /** Fills the volumes, and returns the guest's files. */
    @FunctionalInterface
    interface Builder {
        Blueprint build(Consumer<String> log) throws GuestException, InterruptedException;
    }

    /** Continues with the complete guest. */
    @FunctionalInterface
    interface Completion {
        void run(ReservedGuest reserved, Consumer<String> log) throws GuestException, InterruptedException;
    }

    private final GuestHost host;
    private final GuestId guest;
    private final Memberships memberships;
    private final Optional<String> pool;
    private final Privileges privileges;
    private final NewVolumes volumes;

    /** Consumes the parameter {@code pool}, and checks that the caller may allocate the ID. */
    NewGuest(GuestHost host, Memberships memberships, Caller caller, GuestId guest, Parameters parameters)
            throws GuestException {
        this.host = host;
        this.guest = guest;
        this.memberships = memberships;
        pool = parameters.text("pool");
        if (pool.isPresent() && !pool.get().matches(Pool.NAME)) {
            throw parameters.invalid("'" + pool.get() + "' is not the name of a pool");
        }
        privileges = new Privileges(caller, guest, pool, host.files());
        privileges.require("VM.Allocate");
        if (guest.id() < GuestId.MIN || guest.id() > GuestId.MAX) {
            throw parameters.invalid("the ID must be from " + GuestId.MIN + " to " + GuestId.MAX);
        }
        volumes = new NewVolumes(host, guest, this::noteVolume);
    }

    Privileges privileges() {
        return privileges;
    }

    NewVolumes volumes() {
        return volumes;
    }

    /** Checks that the ID is free and the pool exists. */
    void check() throws GuestException, InterruptedException {
        host.files().sync(guest);
        host.files().requireUnused(guest);
        if (pool.isPresent()) {
            memberships.requirePool(guest, pool.get());
        }
    }

    /** Consumes the parameter {@code start}, and returns what it asks for. */
    Completion startIfRequested(Parameters parameters) throws GuestException {
        if (!parameters.flag("start", false)) {
            return (_, _) -> {};
        }
        privileges.require("VM.PowerMgmt");
        return (reserved, log) -> {
            try {
                reserved.start(log);
            } catch (GuestException e) {
                throw new GuestException(e.kind(), guest + " was created, but did not start: " + e.getMessage(), e);
            }
        };
    }

    /**
     * Claims the ID and starts the task, which takes over the reservation.
     *
     * @param subject the guest that the UPID names
     */
    String submit(GuestTasks tasks, String action, GuestId subject, Builder builder, Completion completion)
            throws GuestException, InterruptedException {
        var reserved = host.reserve(guest, action, GuestHost.BUSY_TIMEOUT);
        boolean submitted = false;
        try {
            if (host.activity(guest).isPresent()) {
                throw guest.error(
                        Kind.CONFLICT, "a guest with this ID still has a process; stop it, or choose another ID");
            }
            var claim = host.files().create(guest, action.equals("clone") ? action : "create");
            try {
                host.reservations().passTo(guest, null);
                var upid = tasks.run(guest.taskType(action), subject, privileges.caller(), log -> {
                    try (reserved) {
                        host.reservations().passTo(guest, Thread.currentThread());
                        build(claim, builder, log);
                        host.record(guest, "created", Severity.INFO, guest + " was created");
                        completion.run(reserved, log);
                    }
                });
                submitted = true;
                return upid;
            } catch (GuestException e) {
                host.files().delete(guest, claim.path());
                throw e;
            }
        } finally {
            if (!submitted) {
                reserved.close();
            }
        }
    }

    /** Lists a volume in the locked file, so that destroying the guest after a crash deletes it. */
    private void noteVolume(Volume volume) throws GuestException, InterruptedException {
        var edit = new ConfigEdit(host, host.files().committed(guest));
        edit.set(edit.freeUnusedKey(), volume.id(), false);
        edit.write(_ -> {});
    }

    private void build(GuestFile claim, Builder builder, Consumer<String> log)
            throws GuestException, InterruptedException {
        var written = new ArrayList<String>();
        try {
            var blueprint = builder.build(log);
            volumes.confirm();
            Cancellation.commit(guest + " is complete");
            var locked = host.files().committed(guest);
            if (blueprint.layout().isPresent()) {
                host.runtime(guest.type())
                        .adoptLayout(blueprint.spec(), blueprint.layout().get());
            }
            if (pool.isPresent()) {
                memberships.addToPool(guest, pool.get());
            }
            if (blueprint.firewall().length > 0) {
                written.add(guest.firewallPath());
                host.files().put(guest, guest.firewallPath(), blueprint.firewall());
            }
            written.add(claim.path());
            host.files().write(locked, blueprint.editor());
        } catch (GuestException | InterruptedException | RuntimeException e) {
            rollBack(claim, written, log);
            throw e;
        }
    }

    /** Deletes the volumes last if the configuration may have been written, because the guest could then be started. */
    private void rollBack(GuestFile claim, List<String> written, Consumer<String> log) throws InterruptedException {
        boolean mayBeComplete = written.contains(claim.path());
        if (!mayBeComplete) {
            volumes.rollBack(log);
        }
        try {
            if (pool.isPresent()) {
                memberships.removeFromPools(guest);
            }
            host.files().delete(guest, claim.path());
            if (mayBeComplete) {
                volumes.rollBack(log);
            }
            for (var path : written) {
                host.files().delete(guest, path);
            }
        } catch (GuestException e) {
            log.accept(
                    e.getMessage() + "; if the guest is still locked, run " + guest.command("destroy", "--skiplock 1"));
        }
    }
}
