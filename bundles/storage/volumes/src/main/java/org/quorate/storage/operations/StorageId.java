package org.quorate.storage.operations;

import org.quorate.access.Caller;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The ID of an existing storage, as a parameter. */
public record StorageId(@Field("storage ID") String text) {
    static boolean isUsable(Caller caller, String id) {
        var path = "/storage/" + id;
        return caller.isRoot() || caller.may("Datastore.Audit", path) || caller.may("Datastore.AllocateSpace", path);
    }

    StorageDefinition in(StorageConfig config) {
        return config.find(text).orElseThrow(() -> OperationException.notFound("storage '" + text + "'"));
    }

    StorageDefinition usableBy(Caller caller, StorageConfig config) {
        if (!isUsable(caller, text)) {
            throw OperationException.forbidden("Datastore.Audit or Datastore.AllocateSpace on /storage/" + text);
        }
        return in(config);
    }
}
