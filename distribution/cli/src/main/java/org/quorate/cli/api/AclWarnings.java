package org.quorate.cli.api;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.launcher.StartException;
import org.quorate.pve.formats.AclPaths;

/** Finds the ACL changes that the route accepts although they have no effect. Call it before the change is sent. */
final class AclWarnings {
    private static final List<String> SUBJECT_TYPES = List.of("user", "group", "token");
    private static final String NO_SUBJECT = "nothing was changed; give --users, --groups or --tokens";

    private AclWarnings() {}

    static List<String> ofGrant(Session session, String path) {
        if (!hasSubject(session)) {
            return List.of(NO_SUBJECT);
        }
        return AclPaths.problem(normalize(path)).map(problem -> "path " + path + " " + problem).stream()
                .toList();
    }

    static List<String> ofRevocation(Session session, String path) {
        if (!hasSubject(session)) {
            return List.of(NO_SUBJECT);
        }
        return entries(session)
                .map(entries -> missing(session, normalize(path), entries))
                .orElse(List.of());
    }

    private static List<String> missing(Session session, String path, List<JsonObject> entries) {
        var warnings = new ArrayList<String>();
        for (var type : SUBJECT_TYPES) {
            for (var subject : values(session, type + "s")) {
                for (var role : values(session, "roles")) {
                    var wanted = List.of(path, type, subject, role);
                    if (entries.stream().map(AclWarnings::identity).noneMatch(wanted::equals)) {
                        warnings.add(type + " " + subject + " has no ACL entry with role " + role + " on " + path
                                + ", so it was not revoked; see 'pveum acl list'");
                    }
                }
            }
        }
        return warnings;
    }

    private static List<String> identity(JsonObject entry) {
        return Stream.of("path", "type", "ugid", "roleid")
                .map(key -> entry.getString(key, ""))
                .toList();
    }

    /** Returns the ACL; empty if it cannot be read, which must not prevent a revocation. */
    private static Optional<List<JsonObject>> entries(Session session) {
        try {
            return session.api().call(Verb.GET, List.of("access", "acl"), Map.of()) instanceof JsonArray entries
                    ? Optional.of(entries.getValuesAs(JsonObject.class))
                    : Optional.empty();
        } catch (StartException e) {
            return Optional.empty();
        }
    }

    private static boolean hasSubject(Session session) {
        return SUBJECT_TYPES.stream()
                .anyMatch(type -> !values(session, type + "s").isEmpty());
    }

    private static List<String> values(Session session, String option) {
        var list = session.arguments()
                .options()
                .getOrDefault(option, Optional.empty())
                .orElse("");
        return PveumCommand.split(list.replaceAll("[,;\\s]+", " "));
    }

    /** Removes doubled and trailing slashes, as the route does. */
    private static String normalize(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }
}
