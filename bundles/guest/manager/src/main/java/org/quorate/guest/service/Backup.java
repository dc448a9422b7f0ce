package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.storage.BackupArchives;
import org.quorate.tasks.Cancellation;

/** Performs one request to write guests to archives. The constructor checks the request. */
final class Backup {
    static final String FIREWALL = "firewall.fw";
    static final String LAYOUT = "layout";

    private final GuestHost host;
    private final GuestBackup.Services services;
    private final List<GuestId> guests;
    private final BackupPolicy policy;
    private final BackupOptions options;

    Backup(
            GuestHost host,
            GuestBackup.Services services,
            Supplier<Optional<BackupArchives>> archives,
            Caller caller,
            Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.services = services;
        var parameters = new Parameters("vzdump", request);
        guests = BackupSelection.of(host.files(), caller, parameters);
        policy = new BackupPolicy(host, archives, caller, parameters);
        options = BackupOptions.of(host, caller, parameters);
        if (guests.size() == 1 && !request.getOrDefault("vmid", "").isEmpty()) {
            GuestBackup.check(host, guests.iterator().next()); // Among several, one guest must not prevent the others.
        }
    }

    static String configEntry(GuestId guest) {
        return guest.type().id() + ".conf";
    }

    /** Returns the selected guests, in the order of their backups. */
    List<GuestId> guests() {
        return List.copyOf(guests);
    }

    String submit(GuestTasks tasks, Caller caller) throws GuestException {
        var subject =
                guests.size() == 1 ? Long.toString(guests.iterator().next().id()) : "";
        return tasks.run("vzdump", subject, caller.getName(), log -> {
            var results = new ArrayList<BackupResult>();
            for (var guest : guests) {
                results.add(policy.record(save(guest, log), log));
            }
            conclude(results, log);
        });
    }

    /** Backs up one guest on the calling thread. Whatever is wrong with that guest becomes the result. */
    BackupResult save(GuestId guest, Consumer<String> log) throws InterruptedException {
        Cancellation.check();
        String reason;
        boolean cancelled;
        var backup = new GuestBackup(services, options, guest, log);
        try {
            return policy.apply(backup.run(), log);
        } catch (GuestException e) {
            reason = String.valueOf(e.getMessage());
            cancelled = backup.wasDisrupted();
        } catch (InterruptedException e) {
            // A stop request for one guest does not end the backups of the others.
            reason = guest + ": " + host.reservations().cancellation(e).getMessage();
            cancelled = true;
        }
        log.accept("failed: " + reason);
        Cancellation.check(); // A stop can surface as an I/O error, which is no failure to notify.
        return new BackupResult.Failed(guest, reason, cancelled);
    }

    /** Logs a summary, and fails if any backup has failed. */
    static void conclude(List<BackupResult> results, Consumer<String> log) throws GuestException {
        var failures = new ArrayList<String>();
        for (var result : results) {
            if (result instanceof BackupResult.Failed failed) {
                failures.add(failed.reason());
            }
        }
        log.accept("backed up " + (results.size() - failures.size()) + " of " + results.size() + " guests");
        if (!failures.isEmpty()) {
            throw new GuestException(Kind.FAILED, String.join("; ", failures));
        }
    }
}
