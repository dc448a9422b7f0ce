package org.quorate.guest.operations;

import java.util.Optional;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSettings;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** Selects a section of a guest's configuration. */
public record ConfigView(
        @Field("omit the pending changes") boolean current,
        @Field("show the settings of this snapshot") Optional<String> snapshot) {
    /** Refuses two sections at once. */
    public ConfigView {
        if (current && snapshot.isPresent()) {
            throw OperationException.invalid("snapshot", "cannot be combined with current");
        }
    }

    GuestSettings of(GuestConfig config, long vmid) {
        if (snapshot.isEmpty()) {
            return current ? config.current() : config.next();
        }
        return snapshot.map(config.snapshots()::get)
                .orElseThrow(() -> OperationException.notFound("snapshot '" + snapshot.get() + "' of guest " + vmid));
    }
}
