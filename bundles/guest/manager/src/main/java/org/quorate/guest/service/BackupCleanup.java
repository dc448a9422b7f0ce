package org.quorate.guest.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.spi.guest.DiskImages;

/** Returns a guest to its state before a backup, and deletes the backup's temporary files. */
record BackupCleanup(
        GuestHost host,
        Memberships memberships,
        VolumeStreams streams,
        BootRecord boot,
        LateShutdowns late,
        LeftoverFiles leftovers)
        implements Journal.Settlement {
    /** The key of the temporary files. */
    static final String FILES = "files";

    /** The key that exists once the VM may have a snapshot. */
    static final String SNAPSHOT = "snapshot";

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);

    BackupCleanup(
            GuestHost host, Memberships memberships, VolumeStreams streams, BootRecord boot, LeftoverFiles leftovers) {
        this(host, memberships, streams, boot, new LateShutdowns(host, memberships, boot), leftovers);
    }

    /** Comes to the files last, because their storage may hang. */
    @Override
    public void run(Journal.Entry entry, Consumer<String> log) throws GuestException, InterruptedException {
        var guest = entry.guest();
        try {
            if (entry.get(SNAPSHOT).isPresent()) {
                streams.requireImages().release(guest.id(), DiskImages.BACKUP);
            }
            if (owedRestart(guest).isPresent()) {
                try (var reserved = host.reserve(guest, "start", GuestHost.BUSY_TIMEOUT)) {
                    restart(guest, reserved, log);
                }
            }
        } catch (IOException e) {
            throw guest.failure("cannot remove the snapshot of its backup", e);
        }
        for (var file : entry.list(FILES)) {
            leftovers.delete(Path.of(file), log);
        }
    }

    /** Shuts a running guest down for a backup. A container that does not react in time is powered off, and a VM is left to {@link LateShutdowns}. */
    void stop(GuestId guest, ReservedGuest reserved, Duration timeout, Consumer<String> log)
            throws GuestException, InterruptedException {
        reserved.requireRestartable(host.files().committed(guest));
        var state = host.activity(guest).map(GuestActivity::state).orElse("running");
        if (!state.equals("running")) {
            throw guest.error(
                    Kind.CONFLICT, "it is in the state " + state + ", and cannot shut down; resume or stop it");
        }
        log.accept("shutting down");
        record(guest, BootRecord.Restart.STOPPING);
        shutDown(guest, reserved, timeout, log);
    }

    private void shutDown(GuestId guest, ReservedGuest reserved, Duration timeout, Consumer<String> log)
            throws GuestException, InterruptedException {
        try {
            reserved.shutdown(timeout, !guest.isVm(), log);
        } catch (GuestException e) {
            if (host.activity(guest).isPresent()) {
                if (guest.isVm() && boot.restart(guest.id()).isPresent()) {
                    record(guest, BootRecord.Restart.LATE);
                    late.watch(guest);
                    log.accept("it is started again if it completes the shutdown later");
                } else {
                    boot.settle(guest.id());
                }
            }
            throw e;
        }
        if (boot.restart(guest.id()).isPresent()) {
            record(guest, BootRecord.Restart.STOPPED);
        }
    }

    private void record(GuestId guest, BootRecord.Restart state) throws GuestException, InterruptedException {
        try {
            boot.requireRestart(guest.id(), state);
        } catch (IOException e) {
            throw guest.failure("cannot record that it must be started again", e);
        }
    }

    /** Starts a guest that {@link #stop} has stopped, unless an operator or HA wants it stopped. Does nothing for any other guest. */
    void restart(GuestId guest, ReservedGuest reserved, Consumer<String> log)
            throws GuestException, InterruptedException {
        var state = owedRestart(guest);
        if (state.isPresent() && !host.reservations().isCancelled(guest) && isWanted(guest)) {
            if (state.get() == BootRecord.Restart.STOPPING) {
                // It has been asked to shut down, and would do so after this call.
                shutDown(guest, reserved, SHUTDOWN_TIMEOUT, log);
            }
            reserved.startUnchanged(Map.of(), log);
            log.accept("started again");
        }
        if (state.isPresent()) {
            resume(guest);
            boot.settle(guest.id());
        }
    }

    private Optional<BootRecord.Restart> owedRestart(GuestId guest) {
        return boot.restart(guest.id()).filter(state -> state != BootRecord.Restart.LATE);
    }

    /** Gives up the restart that an earlier backup has failed to do. */
    void forgetRestart(GuestId guest) {
        if (owedRestart(guest).isPresent()) {
            boot.settle(guest.id());
        }
    }

    /** Lets a VM execute that was started with paused processors. */
    void resume(GuestId guest) throws GuestException, InterruptedException {
        if (host.activity(guest).map(GuestActivity::state).equals(Optional.of("prelaunch"))) {
            host.runtime(guest.type()).pause(guest.id(), false);
        }
    }

    private boolean isWanted(GuestId guest) throws GuestException, InterruptedException {
        host.files().sync(guest);
        return host.files().read(guest, host.files().node()).isPresent() && !memberships.isStoppedByHa(guest);
    }
}
