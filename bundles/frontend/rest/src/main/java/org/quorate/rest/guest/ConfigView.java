package org.quorate.rest.guest;

import jakarta.ws.rs.QueryParam;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.rest.Field;

/** Selects the section of a guest's configuration to return. */
public final class ConfigView {
    @QueryParam("current")
    @Field(value = "omit the pending changes", optional = true)
    @Nullable
    Boolean current;

    @QueryParam("snapshot")
    @Field(value = "snapshot whose settings to return", optional = true)
    @Nullable
    String snapshot;
}
