package org.quorate.storage.operations;

import java.util.Optional;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.rest.Field;

/** Selects the storages that a node lists. */
public record StorageFilter(
        @Name("storage") @Field("show only this storage") Optional<StorageId> id,

        @Field("show only storage for one of these content types") @Default("")
        ContentTypes content,

        @Field("omit storage that is disabled on this node") boolean enabled,

        @Field("show only shared storage that is also enabled on this other node")
        Optional<String> target) {
    boolean accepts(StorageDefinition storage, String node) {
        var other = target.orElse(node);
        return (id.isEmpty() || storage.id().equals(id.get().text()))
                && content.acceptsAny(storage.content())
                && (!enabled || storage.isOn(node))
                && (other.equals(node) || (storage.isShared() && storage.isOn(node) && storage.isOn(other)));
    }
}
