package org.quorate.pve.formats;

import static org.quorate.pve.formats.KeySchema.EMPTY;
import static org.quorate.pve.formats.ValueType.BOOLEAN;
import static org.quorate.pve.formats.ValueType.STRING;
import static org.quorate.pve.formats.ValueType.TEXT;
import static org.quorate.pve.formats.ValueType.integer;
import static org.quorate.pve.formats.ValueType.matching;
import static org.quorate.pve.formats.ValueType.oneOf;
import static org.quorate.pve.formats.ValueType.properties;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.health.Severity;
import org.quorate.spi.files.FileProblem;

/** The realm types of {@code domains.cfg}, and which of their keys Quorate applies. */
final class DomainsSchema {
    private static final String[] SYNC_KEYS = {
        "sync_attributes",
        "sync-defaults-options",
        "user_classes",
        "group_classes",
        "group_dn",
        "group_filter",
        "group_name_attr",
        "check-connection"
    };

    /** An {@code ad} realm binds as the user and does not search. */
    private static final String[] SEARCH_KEYS = {"base_dn", "bind_dn", "filter", "user_attr"};

    private static final KeySchema SECOND_FACTOR = EMPTY.required(
                    matching("oath", "oath; with any other type, the realm refuses password logins"), "type")
            .optional(integer(6, 8), "digits")
            .optional(integer(1, Integer.MAX_VALUE), "step")
            .optional(STRING, "id", "key", "url");

    private static final KeySchema COMMON =
            EMPTY.optional(TEXT, "comment").optional(BOOLEAN, "default").optional(properties("", SECOND_FACTOR), "tfa");

    private static final KeySchema DIRECTORY = COMMON.required(STRING, "server1")
            .optional(STRING, "server2", "capath")
            .optional(STRING, SYNC_KEYS)
            .optional(STRING, SEARCH_KEYS)
            .optional(integer(1, 65_535), "port")
            .optional(oneOf("ldap", "ldaps", "ldap+starttls"), "mode")
            .optional(BOOLEAN, "secure")
            .optional(matching("(?i)0|1?|on|yes|true", "0 or 1; the server's certificate is verified"), "verify")
            .optional(
                    matching("(?i)1?|on|yes|true", "1, because user names are always case-sensitive"), "case-sensitive")
            .unapplied("Quorate sends no client certificate", STRING, "cert", "certkey")
            .unapplied("the TLS version is negotiated; remove it", STRING, "sslversion")
            .unapplied("move the password to priv/realm/NAME.pw", STRING, "password");

    static final Map<String, KeySchema> TYPES = Map.of(
            "pam",
            COMMON,
            "pve",
            COMMON,
            "ldap",
            DIRECTORY.required(STRING, "base_dn", "user_attr").optional(STRING, "domain"),
            "ad",
            DIRECTORY.required(STRING, "domain"));

    private DomainsSchema() {}

    static List<FileProblem> check(SectionFile file, Collection<String> pluginTypes) {
        var types = new HashMap<>(TYPES);
        pluginTypes.forEach(type -> types.putIfAbsent(type, COMMON.open()));
        var schema = new SectionSchema(types);
        var problems = new ArrayList<FileProblem>();
        file.problems().forEach(problem -> problems.add(problem.asWarning()));
        for (var section : file.sections()) {
            if (!types.containsKey(section.type())) {
                var hint = Spelling.hint(section.type(), types.keySet());
                problems.add(FileProblem.warning(
                        section.line(),
                        "realm " + section.name() + " accepts no passwords, because type " + section.type()
                                + " is not supported"
                                + (hint.isEmpty() ? "; use API tokens, or install a plugin for this type" : hint)));
                continue;
            }
            schema.problems(file.path(), section).forEach(problem -> problems.add(problem.asWarning()));
            var idle = section.properties().keySet().stream()
                    .filter(key -> isIdle(section.type(), key))
                    .toList();
            if (!idle.isEmpty()) {
                problems.add(new FileProblem(
                        Severity.INFO,
                        section.lineOf(idle.getFirst()),
                        "realm " + section.name() + " does not synchronize users, so these keys have no effect: "
                                + String.join(", ", idle)));
            }
        }
        return problems;
    }

    private static boolean isIdle(String type, String key) {
        return switch (type) {
            case "ldap" -> Set.of(SYNC_KEYS).contains(key) || key.equals("domain");
            case "ad" -> Set.of(SYNC_KEYS).contains(key) || Set.of(SEARCH_KEYS).contains(key);
            default -> false;
        };
    }
}
