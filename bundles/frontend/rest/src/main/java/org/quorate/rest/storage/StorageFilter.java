package org.quorate.rest.storage;

import jakarta.ws.rs.QueryParam;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.Values;
import org.quorate.spi.rest.Field;

/** Selects the storages that a node lists. */
public final class StorageFilter {
    static final String CONTENT = "(images|rootdir|iso|vztmpl|backup|snippets|import)";
    static final String CONTENT_RULE = "images, rootdir, iso, vztmpl, backup, snippets or import";

    @QueryParam("storage")
    @Field(value = "storage to list", optional = true)
    @Nullable
    String id;

    @QueryParam("content")
    @Field(
            value = "list only storages with one of these content types",
            pattern = CONTENT + "([,; ]" + CONTENT + ")*",
            rule = "a list of " + CONTENT_RULE,
            optional = true)
    @Nullable
    String content;

    @QueryParam("enabled")
    @Field(value = "list only storages that are enabled on the node", optional = true)
    @Nullable
    Boolean enabled;

    @QueryParam("target")
    @Field(value = "list only shared storages that are also enabled on this other node", optional = true)
    @Nullable
    String target;

    boolean accepts(StorageDefinition storage, String node) {
        return (id == null || storage.id().equals(id))
                && (content == null || Values.list(content).stream().anyMatch(storage.content()::contains))
                && (!Boolean.TRUE.equals(enabled) || storage.isOn(node))
                && (target == null
                        || target.equals(node)
                        || (storage.isShared() && storage.isOn(node) && storage.isOn(target)));
    }
}
