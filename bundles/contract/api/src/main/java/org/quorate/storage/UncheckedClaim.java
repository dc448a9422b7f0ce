package org.quorate.storage;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;

/** The claim of a storage service that was written for release 0.3.0 or earlier, and therefore keeps no claims. */
record UncheckedClaim(Volumes volumes, long guest) implements VolumeClaim {
    @Override
    public void add(Collection<String> ids, Use use, Consumer<String> log) {}

    @Override
    public Volume allocate(String storage, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException, InterruptedException {
        return volumes.allocate(storage, guest, name, format, bytes);
    }

    @Override
    public void check() {}

    @Override
    public void close() {}
}
