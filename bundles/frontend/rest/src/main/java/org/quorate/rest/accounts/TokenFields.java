package org.quorate.rest.accounts;

import jakarta.ws.rs.FormParam;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.rest.Field;

/** What is known of a token. */
public final class TokenFields {
    @FormParam("expire")
    @Field(value = "expiry time in seconds since 1970; 0 means never", most = Long.MAX_VALUE, optional = true)
    private @Nullable Long expire;

    @FormParam("privsep")
    @Field(value = "limit the token to its own ACL entries", optional = true)
    private @Nullable Boolean separate;

    @FormParam("comment")
    @Field(value = "comment", longest = 2048, optional = true)
    private @Nullable String comment;

    /** Those of before, with what is given in their place. */
    Map<String, String> over(Map<String, String> before) {
        var fields = new LinkedHashMap<>(before);
        Edits.put(fields, "expire", expire);
        Edits.put(fields, "privsep", separate);
        Edits.put(fields, "comment", comment);
        return fields;
    }
}
