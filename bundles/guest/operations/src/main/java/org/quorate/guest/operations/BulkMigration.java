package org.quorate.guest.operations;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.guest.GuestException;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.operation.OperationException;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.Upid;
import org.quorate.threads.Supervised;

/** Migrates several guests, each in a task of its own. The failure of one guest does not end the run. */
record BulkMigration(
        GuestServices services,
        Inventory inventory,
        HaMoves ha,
        Caller caller,
        String source,
        String target,
        boolean withLocalDisks) {

    /** Returns when all migrations have ended, and fails unless every guest has left the source. */
    void run(List<Guest> guests, int workers, Consumer<String> log)
            throws GuestException, InterruptedException, ExecutionException {
        var waiting = new ConcurrentLinkedQueue<>(guests);
        var failed = new ConcurrentSkipListSet<String>();
        // Completed with the user who stops this task.
        var stop = new CompletableFuture<String>();
        Callable<Boolean> worker = () -> {
            for (var guest = waiting.poll(); guest != null; guest = waiting.poll()) {
                var label = label(guest);
                try {
                    migrate(guest, stop, line -> log.accept(label + ": " + line));
                } catch (GuestException | OperationException e) {
                    log.accept(label + ": " + e.getMessage());
                    failed.add(label);
                }
            }
            return true;
        };
        log.accept("guests to migrate to " + target + ": " + guests.size());
        try (var threads = Supervised.executor(
                Thread.ofPlatform().daemon().name("quorate-migrateall").factory())) {
            threads.setCorePoolSize(workers);
            var results = Collections.nCopies(workers, worker).stream()
                    .map(threads::submit)
                    .toList();
            try (var _ = Cancellation.interruptible()) {
                for (var result : results) {
                    result.get();
                }
            } catch (InterruptedException e) {
                waiting.clear();
                Cancellation.currentRequester()
                        .ifPresentOrElse(
                                user -> {
                                    log.accept("skipping the remaining guests; a move that HA has begun is completed");
                                    stop.complete(user);
                                },
                                threads::shutdownNow);
                if (stop.isDone()) {
                    for (var result : results) {
                        result.get();
                    }
                }
                throw e;
            }
        }
        for (var guest : guests) {
            if (isOnSource(guest) && failed.add(label(guest))) {
                log.accept(
                        label(guest) + ": has returned to " + source + "; check its HA rules, or use maintenance mode");
            }
        }
        if (!failed.isEmpty()) {
            throw new GuestException(
                    GuestException.Kind.FAILED,
                    "the migration of " + String.join(", ", failed) + " failed; see the log of this task");
        }
    }

    private void migrate(Guest guest, CompletableFuture<String> stop, Consumer<String> log)
            throws GuestException, InterruptedException {
        var service = GuestType.of(guest.type()).haId(guest.id());
        // HA moves the guests of a positive affinity together, so an earlier request may have taken this one along.
        if (guest.haState().filter(state -> !state.equals("ignored")).isPresent() && ha.isMoving(service)) {
            ha.await(service, () -> isOnSource(guest));
        } else if (isOnSource(guest)) {
            submit(guest, service, stop, log);
        }
        log.accept(inventory
                .guest(guest.id())
                .map(found -> "is on " + found.node())
                .orElse("no longer exists"));
    }

    private void submit(Guest guest, String service, CompletableFuture<String> stop, Consumer<String> log)
            throws GuestException, InterruptedException {
        var mode = isVm(guest)
                ? Map.of("online", "1", "with-local-disks", withLocalDisks ? "1" : "0")
                : Map.of("restart", "1");
        var upid = services.migrations().submit(caller, guest.type(), guest.id(), target, mode);
        var _ = stop.thenAccept(user -> Upid.parse(upid)
                .flatMap(parsed -> services.tasks().find(parsed, new RootCaller()))
                .flatMap(task -> services.tasks().stop(task, user))
                .ifPresent(log));
        boolean byHa =
                Upid.parse(upid).filter(task -> task.type().equals("hamigrate")).isPresent();
        try {
            new TaskFollower(services.tasks(), log).follow(upid);
        } catch (OperationException refusal) {
            // HA refuses the request if it has begun the move in the meantime.
            if (!byHa || (!ha.isMoving(service) && isOnSource(guest))) {
                throw refusal;
            }
        }
        if (byHa) {
            ha.await(service, () -> isOnSource(guest));
        }
    }

    private boolean isOnSource(Guest guest) {
        return inventory
                .guest(guest.id())
                .filter(found -> found.node().equals(source))
                .isPresent();
    }

    private static boolean isVm(Guest guest) {
        return GuestType.of(guest.type()) == GuestType.QEMU;
    }

    private static String label(Guest guest) {
        return (isVm(guest) ? "VM " : "CT ") + guest.id();
    }
}
