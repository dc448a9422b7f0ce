package org.quorate.access.operation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.spi.operation.Name;
import org.quorate.spi.rest.Field;

/** The parameters for the attributes of an API token. */
record TokenFields(
        @Field(value = "expiry time in seconds since 1970; 0 means never", most = Long.MAX_VALUE)
        Optional<Long> expire,

        @Field("limit the token to its own ACL entries; 0 gives it all privileges of its user")
        Optional<Boolean> privsep,

        @Field(value = "comment", longest = 2048) Optional<String> comment,

        @Name("root-access")
        @Field("let the token be root-equivalent if it has Permissions.Modify on /; no token can give this grant")
        Optional<Boolean> rootAccess) {

    /** Returns the previous fields with the given values applied. */
    Map<String, String> over(Map<String, String> before) {
        var fields = new LinkedHashMap<>(before);
        Edits.put(fields, "expire", expire);
        Edits.put(fields, "privsep", privsep);
        Edits.put(fields, "comment", comment);
        return fields;
    }
}
