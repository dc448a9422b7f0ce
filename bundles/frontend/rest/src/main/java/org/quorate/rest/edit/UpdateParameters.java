package org.quorate.rest.edit;

import jakarta.ws.rs.FormParam;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.Values;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Field;

/** The {@code digest} and {@code delete} parameters of a PUT route, as a {@code @BeanParam}. */
public final class UpdateParameters {
    @FormParam("digest")
    @Field(
            value = "refuse the change unless the file still has this digest",
            pattern = "[0-9a-fA-F]{0,64}",
            rule = "the digest from a previous reply",
            optional = true)
    private @Nullable String digest;

    @FormParam("delete")
    @Field(
            value = "comma-separated keys to remove",
            pattern = "[A-Za-z0-9_,; -]*",
            rule = "a comma-separated list of keys",
            longest = 4096,
            optional = true)
    private @Nullable String delete;

    /** Creates the parameters with values. */
    public static UpdateParameters of(@Nullable String digest, @Nullable String delete) {
        var parameters = new UpdateParameters();
        parameters.digest = digest;
        parameters.delete = delete;
        return parameters;
    }

    /** Returns the digest to check. */
    public DigestParameter digest() {
        return DigestParameter.of(digest);
    }

    /** Returns the keys to remove, without checking them. */
    public List<String> deleted() {
        return delete == null ? List.of() : Values.list(delete);
    }

    /**
     * Merges the keys to set and to remove, as {@link SectionFile#with} expects them: a removed key has an empty value.
     *
     * @param removable accepts the keys that {@code delete} may name
     * @throws ApiException with status 400 if a key is not removable, or is both set and removed
     */
    public Map<String, String> changes(Map<String, String> values, Predicate<String> removable) {
        var changes = new LinkedHashMap<>(values);
        for (var key : deleted()) {
            if (!removable.test(key)) {
                throw ApiException.invalid("delete", "cannot delete '" + key + "': the key is unknown or required");
            }
            if (!values.getOrDefault(key, "").isEmpty()) {
                throw ApiException.invalid("delete", "cannot set and delete '" + key + "' in one request");
            }
            changes.put(key, "");
        }
        return changes;
    }
}
