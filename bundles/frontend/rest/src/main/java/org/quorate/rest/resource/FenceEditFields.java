package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Field;

/** The parameters that the edits of fence devices and their connections share. */
public final class FenceEditFields {
    @FormParam("options")
    @Field(
            value = "parameters of the agent, one KEY=VALUE per line; an empty value removes the key",
            pattern = "(?s).*",
            rule = "text",
            longest = 16384,
            optional = true)
    private @Nullable String options;

    @FormParam("revision")
    @Field(
            value = FenceResource.REVISION,
            pattern = "[0-9]+-[0-9]+",
            rule = "a revision from an earlier reply",
            optional = true)
    private @Nullable String revision;

    /** An error does not quote the line, which may be a secret. */
    Map<String, String> parameters() {
        var parameters = new LinkedHashMap<String, String>();
        for (var line : Optional.ofNullable(options).orElse("").lines().toList()) {
            var pair = line.split("=", 2);
            if (pair.length < 2 || parameters.put(pair[0], pair[1]) != null) {
                throw ApiException.invalid("options", "must be KEY=VALUE on each line, with each key once");
            }
        }
        return parameters;
    }

    Optional<String> revision() {
        return Optional.ofNullable(revision);
    }
}
