package org.quorate.pve.edit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The {@code digest} and {@code delete} parameters of an operation that changes a section. */
public record UpdateParameters(
        DigestParameter digest,

        @Field(
                value = "comma-separated keys to remove",
                pattern = "[A-Za-z0-9_,; -]*",
                rule = "a comma-separated list of keys",
                longest = 4096,
                optional = true)
        @Nullable
        String delete) {
    /** Returns the keys to remove, without checking them. */
    public List<String> deleted() {
        return delete == null ? List.of() : Values.list(delete);
    }

    /**
     * Merges the keys to set and to remove, as {@code SectionFile.with} expects them: a removed key has an empty value.
     *
     * @param removable accepts the keys that {@code delete} may name
     * @throws OperationException with status 400 if a key is not removable, or is both set and removed
     */
    public Map<String, String> changes(Map<String, String> values, Predicate<String> removable) {
        var changes = new LinkedHashMap<>(values);
        for (var key : deleted()) {
            if (!removable.test(key)) {
                throw OperationException.invalid(
                        "delete", "cannot delete '" + key + "': the key is unknown or required");
            }
            if (!values.getOrDefault(key, "").isEmpty()) {
                throw OperationException.invalid("delete", "cannot set and delete '" + key + "' in one request");
            }
            changes.put(key, "");
        }
        return changes;
    }
}
