package org.quorate.rest.accounts;

import jakarta.ws.rs.FormParam;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.rest.Field;

/** What is known of a user. */
public final class UserFields {
    /** Stands for any value of {@code keys} in responses. */
    static final String ENROLLED = "x";

    @FormParam("enable")
    @Field(value = "allow the user to log in", optional = true)
    private @Nullable Boolean enable;

    @FormParam("expire")
    @Field(value = "expiry time in seconds since 1970; 0 means never", most = Long.MAX_VALUE, optional = true)
    private @Nullable Long expire;

    @FormParam("firstname")
    @Field(value = "first name", optional = true)
    private @Nullable String firstName;

    @FormParam("lastname")
    @Field(value = "last name", optional = true)
    private @Nullable String lastName;

    @FormParam("email")
    @Field(value = "email address", pattern = "([^@\\s]+@[^@\\s]+)?", rule = "an address", optional = true)
    private @Nullable String email;

    @FormParam("comment")
    @Field(value = "comment", longest = 2048, optional = true)
    private @Nullable String comment;

    @FormParam("keys")
    @Field(value = "old-style TOTP secrets, or x for factors in priv/tfa.cfg", longest = 2048, optional = true)
    private @Nullable String keys;

    /** Those of before, with what is given in their place. */
    Map<String, String> over(Map<String, String> before) {
        var fields = new LinkedHashMap<>(before);
        Edits.put(fields, "enable", enable);
        Edits.put(fields, "expire", expire);
        Edits.put(fields, "firstname", firstName);
        Edits.put(fields, "lastname", lastName);
        Edits.put(fields, "email", email);
        Edits.put(fields, "comment", comment);
        if (!ENROLLED.equals(keys)
                || before.getOrDefault("keys", "").isEmpty()) { // clients send back what they have read
            Edits.put(fields, "keys", keys);
        }
        return fields;
    }
}
