package org.quorate.guest.service;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.storage.StorageException;

/** Makes the replicas of a guest usable before it starts, or refuses the start. */
@FunctionalInterface
interface ReplicaCheck {
    void beforeStart(long guest, Map<String, String> settings) throws StorageException, InterruptedException;

    /** Returns a check that uses the guard while there is one, and otherwise refuses a guest that needs it. */
    static ReplicaCheck of(Supplier<Optional<ReplicaGuard>> guard, Path state) {
        return (guest, settings) -> {
            var current = guard.get();
            if (current.isPresent()) {
                current.get().beforeStart(guest, settings);
            } else if (Files.exists(state.resolve(ReplicaGuard.UNSETTLED).resolve(Long.toString(guest)))) {
                throw new StorageException("its disks on this node are replicas that may be incomplete;"
                        + " start the bundle org.quorate.storage.replication");
            }
        };
    }
}
