package org.quorate.guest.service;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.spi.guest.ReplicaGuard.Replica;
import org.quorate.storage.StorageException;

/**
 * Makes the replicas of a guest usable before it starts, or refuses the start.
 *
 * @param guard returns empty while its bundle is stopped
 */
record ReplicaCheck(Supplier<Optional<ReplicaGuard>> guard, Path state) {
    void beforeStart(GuestFile file, Consumer<String> log) throws StorageException, InterruptedException {
        long guest = file.guest().id();
        var current = guard.get();
        if (current.isPresent()) {
            var replicas = current.get().replicas(guest);
            current.get().beforeStart(guest, file.settings());
            logAge(file, replicas, log);
        } else if (Files.exists(state.resolve(ReplicaGuard.UNSETTLED).resolve(Long.toString(guest)))) {
            throw new StorageException("its disks on this node are replicas that may be incomplete;"
                    + " start the bundle org.quorate.storage.replication");
        }
    }

    private static void logAge(GuestFile file, List<Replica> replicas, Consumer<String> log) {
        var used = Disks.live(file.config()).stream().map(GuestDisk::volume).toList();
        for (var own : replicas) {
            if (own.node().equals(file.node()) && !Collections.disjoint(own.volumes(), used)) {
                log.accept("starting from the copy of " + own.time() + ", without any later changes");
                replicas.stream()
                        .takeWhile(other -> !other.equals(own))
                        .filter(other -> !other.volumes().isEmpty())
                        .forEach(other -> log.accept(
                                "node " + other.node() + " has a newer copy, of " + other.time() + ", and keeps it"));
            }
        }
    }
}
