package org.quorate.access.operation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;

/** The parameters for the attributes of a user. */
record UserFields(
        @Field("allow the user to log in; 0 disables the account")
        Optional<Boolean> enable,

        @Field(value = "expiry time in seconds since 1970; 0 means never", most = Long.MAX_VALUE)
        Optional<Long> expire,

        @Field("first name") Optional<String> firstname,
        @Field("last name") Optional<String> lastname,

        @Field(value = "email address", pattern = "([^@\\s]+@[^@\\s]+)?", rule = "an address")
        Optional<String> email,

        @Field(value = "comment", longest = 2048) Optional<String> comment,

        @Secret @Field(value = "old-style TOTP secrets, or x for factors in priv/tfa.cfg", longest = 2048)
        Optional<String> keys) {
    /** Stands for any value of {@code keys} in responses. */
    static final String ENROLLED = "x";

    /** Returns whether the request decides how the user logs in, even if it repeats the current values. */
    boolean setsLogin() {
        return enable.isPresent() || expire.isPresent();
    }

    /** Returns the previous fields with the given values applied. */
    Map<String, String> over(Map<String, String> before) {
        var fields = new LinkedHashMap<>(before);
        Edits.put(fields, "enable", enable);
        Edits.put(fields, "expire", expire);
        Edits.put(fields, "firstname", firstname);
        Edits.put(fields, "lastname", lastname);
        Edits.put(fields, "email", email);
        Edits.put(fields, "comment", comment);
        if (!keys.equals(Optional.of(ENROLLED))
                || before.getOrDefault("keys", "").isEmpty()) { // clients send back what they have read
            Edits.put(fields, "keys", keys);
        }
        return fields;
    }
}
