package org.quorate.access.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.access.AccessControl;
import org.quorate.access.UserConfig;
import org.quorate.spi.operation.OperationException;

/** What the changes of accounts have in common. */
final class Edits {
    static final String PLACE = "/access";

    private Edits() {}

    /** Returns the fields of an entry, or refuses the call if there is none. */
    static Map<String, String> existing(UserConfig file, UserConfig.Kind kind, String id) {
        var fields = file.entries(kind).get(id);
        if (fields == null) {
            throw OperationException.notFound(kind.name().toLowerCase(Locale.ROOT) + " '" + id + "'");
        }
        return fields;
    }

    /** Before anything is changed. */
    static void checkPassword(String password) {
        int length = password.getBytes(UTF_8).length;
        if (length < AccessControl.SHORTEST_PASSWORD || length > AccessControl.LONGEST_PASSWORD) {
            throw OperationException.invalid(
                    "password",
                    "has " + length + " bytes; the length must be " + AccessControl.SHORTEST_PASSWORD + " to "
                            + AccessControl.LONGEST_PASSWORD);
        }
    }

    /** Replaces a field if a value is given. */
    static void put(Map<String, String> fields, String name, Optional<?> given) {
        given.ifPresent(value -> fields.put(name, value instanceof Boolean flag ? flag ? "1" : "0" : value.toString()));
    }
}
