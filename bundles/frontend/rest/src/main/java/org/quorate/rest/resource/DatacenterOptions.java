package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.rest.Field;

/** What can be set in {@code datacenter.cfg}, by the names that the options have there. */
public final class DatacenterOptions {
    private static final String WORDS = "[^\\s]{1,256}";
    private static final String WORDS_RULE = "properties with commas between";

    @FormParam("keyboard")
    @Field(
            value = "layout of the keyboard",
            pattern = "[a-z]{2}(-[a-z]{2,3})?",
            rule = "a layout, as de or en-us",
            optional = true)
    private @Nullable String keyboard;

    @FormParam("language")
    @Field(
            value = "language of the console",
            pattern = "[a-z]{2}([_-][A-Za-z]{2})?",
            rule = "a language, as de",
            optional = true)
    private @Nullable String language;

    @FormParam("console")
    @Field(value = "which viewer is used", pattern = "[a-z0-9]{1,16}", rule = "a viewer, as html5", optional = true)
    private @Nullable String console;

    @FormParam("email_from")
    @Field(value = "sender of mails", pattern = "[^@\\s]+@[^@\\s]+", rule = "an address", optional = true)
    private @Nullable String emailFrom;

    @FormParam("http_proxy")
    @Field(value = "proxy for downloads", pattern = "https?://[^\\s]+", rule = "a URL", optional = true)
    private @Nullable String httpProxy;

    @FormParam("mac_prefix")
    @Field(
            value = "how hardware addresses of guests begin",
            pattern = "[0-9A-Fa-f]{2}(:[0-9A-Fa-f]{2}){0,2}",
            rule = "one to three bytes, as BC:24:11",
            optional = true)
    private @Nullable String macPrefix;

    @FormParam("max_workers")
    @Field(value = "how many actions run at once", pattern = "[1-9][0-9]{0,3}", rule = "a number", optional = true)
    private @Nullable String maxWorkers;

    @FormParam("migration")
    @Field(value = "how guests move", pattern = WORDS, rule = WORDS_RULE, optional = true)
    private @Nullable String migration;

    @FormParam("ha")
    @Field(
            value = "what happens to services when a node is shut down",
            pattern = WORDS,
            rule = WORDS_RULE,
            optional = true)
    private @Nullable String ha;

    @FormParam("next-id")
    @Field(
            value = "range of numbers for new guests",
            pattern = "(lower|upper)=[0-9]{1,9}(,(lower|upper)=[0-9]{1,9})?",
            rule = "a range, as lower=100,upper=1000",
            optional = true)
    private @Nullable String nextId;

    /** Those that were given. */
    Map<String, String> values() {
        var values = new TreeMap<String, String>();
        put(values, "keyboard", keyboard);
        put(values, "language", language);
        put(values, "console", console);
        put(values, "email_from", emailFrom);
        put(values, "http_proxy", httpProxy);
        put(values, "mac_prefix", macPrefix);
        put(values, "max_workers", maxWorkers);
        put(values, "migration", migration);
        put(values, "ha", ha);
        put(values, "next-id", nextId);
        return values;
    }

    private static void put(Map<String, String> values, String name, @Nullable String value) {
        if (value != null) {
            values.put(name, value);
        }
    }
}
