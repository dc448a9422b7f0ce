package org.quorate.guest.service;

import java.time.Duration;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.tasks.Cancellation;

/** A reserved guest whose disks do not change, so that they can be copied or renamed. */
record StoppedGuest(GuestHost host, ReservedGuest reserved, GuestFile file) implements AutoCloseable {
    /** Clients clone one template many times at once, and these copies run one after the other. */
    private static final Duration QUEUE_TIMEOUT = Duration.ofDays(1);

    /** Reads a guest of this node, and refuses one that is running, locked or invalid. */
    static GuestFile check(GuestHost host, GuestId guest, String operation)
            throws GuestException, InterruptedException {
        var file = host.files().committed(guest);
        file.requireUnlocked();
        file.requireValid();
        if (host.activity(guest).isPresent()) {
            throw new GuestException(
                    Kind.CONFLICT,
                    guest + " is running, but " + operation + " needs a stopped guest; run " + guest.command("shutdown")
                            + " first");
        }
        return file;
    }

    /** Waits for other operations on the guest, and then repeats the {@link #check}. */
    static StoppedGuest reserve(GuestHost host, GuestId guest, String operation, Consumer<String> log)
            throws GuestException, InterruptedException {
        if (!host.reservations().tryAcquire(guest, operation, Duration.ofSeconds(1))) {
            log.accept("waiting for another operation on " + guest);
            try (var _ = Cancellation.interruptible()) {
                host.reservations().acquire(guest, operation, QUEUE_TIMEOUT);
            }
        }
        var reserved = new ReservedGuest(host, guest);
        try {
            var file = check(host, guest, operation);
            reserved.adoptReplicas(file, _ -> {});
            return new StoppedGuest(host, reserved, file);
        } catch (GuestException | InterruptedException | RuntimeException e) {
            reserved.close();
            throw e;
        }
    }

    /** Fails if the disks may have changed after all, because HA has recovered the guest or Proxmox VE has started it. */
    void verify() throws GuestException, InterruptedException {
        check(host, file.guest(), "the copy");
    }

    /** Logs the parts of the guest that a {@link Blueprint} omits. */
    void reportOmissions(Consumer<String> log) {
        reportOmissions(file, log);
    }

    static void reportOmissions(GuestFile file, Consumer<String> log) {
        var config = file.config();
        Disks.live(config).stream()
                .filter(GuestDisk::isUnused)
                .forEach(disk -> log.accept(disk.key() + ": omitting the detached disk " + disk.volume()));
        if (!config.pending().isEmpty() || !config.pendingDeletions().isEmpty()) {
            log.accept("omitting the pending changes");
        }
        config.snapshots().keySet().forEach(name -> log.accept("omitting the snapshot " + name));
    }

    @Override
    public void close() {
        reserved.close();
    }
}
