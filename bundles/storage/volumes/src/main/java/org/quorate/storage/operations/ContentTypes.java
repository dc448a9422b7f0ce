package org.quorate.storage.operations;

import java.util.Collection;
import org.quorate.pve.formats.Values;
import org.quorate.spi.rest.Field;

/** A filter for content types. The empty one accepts all. */
public record ContentTypes(
        @Field(
                value = "content types",
                pattern = "[,; ]*((images|rootdir|iso|vztmpl|backup|snippets|import)([,; ]+|$))*",
                rule = "a list of images, rootdir, iso, vztmpl, backup, snippets or import")
        String text) {
    boolean acceptsAny(Collection<String> types) {
        var wanted = Values.list(text);
        return wanted.isEmpty() || wanted.stream().anyMatch(types::contains);
    }
}
