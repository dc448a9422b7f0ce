package org.quorate.pve.formats;

import static org.quorate.pve.formats.KeySchema.EMPTY;
import static org.quorate.pve.formats.ValueType.BOOLEAN;
import static org.quorate.pve.formats.ValueType.NUMBER;
import static org.quorate.pve.formats.ValueType.STRING;
import static org.quorate.pve.formats.ValueType.TEXT;
import static org.quorate.pve.formats.ValueType.array;
import static org.quorate.pve.formats.ValueType.integer;
import static org.quorate.pve.formats.ValueType.matching;
import static org.quorate.pve.formats.ValueType.oneOf;
import static org.quorate.pve.formats.ValueType.properties;

/** The options of {@code datacenter.cfg} in Proxmox VE. */
final class DatacenterSchema {
    private static final KeySchema HA =
            EMPTY.optional(oneOf("conditional", "freeze", "failover", "migrate"), "shutdown_policy");

    private static final KeySchema SCHEDULER = EMPTY.optional(oneOf("basic", "static", "dynamic"), "ha")
            .optional(BOOLEAN, "ha-rebalance-on-start", "ha-auto-rebalance")
            .optional(NUMBER, "ha-auto-rebalance-threshold", "ha-auto-rebalance-margin")
            .optional(NUMBER, "ha-auto-rebalance-hold-duration")
            .optional(oneOf("bruteforce", "topsis"), "ha-auto-rebalance-method");

    private static final KeySchema TRANSFER = EMPTY.optional(oneOf("secure", "insecure"), "type")
            .optional(matching("[0-9A-Fa-f:.]+/[0-9]{1,3}", "a network, such as 192.0.2.0/24"), "network");

    private static final KeySchema NEXT_ID = EMPTY.optional(integer(0, 1_000_000_000), "lower", "upper");

    private static final KeySchema BANDWIDTH =
            EMPTY.optional(NUMBER, "default", "clone", "migration", "move", "restore");

    private static final KeySchema NOTIFY = EMPTY.optional(oneOf("auto", "always", "never"), "package-updates")
            .optional(oneOf("always", "never"), "fencing", "replication")
            .optional(STRING, "target-fencing", "target-package-updates", "target-replication");

    private static final KeySchema TAG_STYLE = EMPTY.optional(BOOLEAN, "case-sensitive")
            .optional(STRING, "color-map")
            .optional(oneOf("config", "alphabetical"), "ordering")
            .optional(oneOf("full", "circle", "dense", "none"), "shape");

    private static final KeySchema TAG_ACCESS = EMPTY.optional(oneOf("none", "list", "existing", "free"), "user-allow")
            .optional(array(STRING), "user-allow-list");

    private static final KeySchema WEBAUTHN =
            EMPTY.optional(STRING, "id", "origin", "rp").optional(BOOLEAN, "allow-subdomains");

    static final KeySchema OPTIONS = EMPTY.optional(properties("", HA), "ha")
            .optional(properties("", SCHEDULER), "crs")
            .optional(properties("type", TRANSFER), "migration", "replication")
            .optional(properties("", NEXT_ID), "next-id")
            .optional(properties("", BANDWIDTH).asString(), "bwlimit")
            .optional(properties("", NOTIFY), "notify")
            .optional(properties("", TAG_STYLE), "tag-style")
            .optional(properties("", TAG_ACCESS), "user-tag-access")
            .optional(properties("", WEBAUTHN), "webauthn")
            .optional(properties("", EMPTY.optional(STRING, "appid", "origin")), "u2f")
            .optional(array(STRING), "registered-tags")
            .optional(oneOf("applet", "vv", "html5", "xtermjs"), "console")
            .optional(oneOf("watchdog", "hardware", "both"), "fencing")
            .optional(matching("[a-z]{2}(-[a-z]{2,3})?", "a layout, such as de or en-us"), "keyboard")
            .optional(matching("[a-z]{2,3}([_-][A-Za-z]{2})?", "a language, such as de"), "language")
            .optional(matching("[^@\\s]+@[^@\\s]+", "an email address"), "email_from")
            .optional(matching("https?://\\S+", "a URL, such as http://proxy:3128"), "http_proxy")
            .optional(
                    matching("\\p{XDigit}{2}(:\\p{XDigit}{2}){0,2}:?", "one to three bytes, such as BC:24:11"),
                    "mac_prefix")
            .optional(integer(1, Long.MAX_VALUE), "max_workers")
            .optional(BOOLEAN, "migration_unsecure")
            .optional(STRING, "consent-text", "location")
            .optional(TEXT, "description");

    private DatacenterSchema() {}
}
