package org.quorate.rest.resource;

import jakarta.ws.rs.FormParam;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Field;

/** What can be said of a service. */
public final class HaValues {
    /** Keys that only the resource manager reads. All others reach a runtime. */
    private static final Set<String> OF_MANAGER =
            Set.of("state", "group", "max_restart", "max_relocate", "failback", "comment");

    @FormParam("state")
    @Field(
            value = "requested state",
            pattern = "started|stopped|enabled|disabled|ignored",
            rule = "'started', 'stopped', 'disabled' or 'ignored'",
            optional = true)
    private @Nullable String state;

    @FormParam("max_restart")
    @Field(value = "maximum number of restarts on the same node", most = 10, optional = true)
    private @Nullable Integer maxRestart;

    @FormParam("max_relocate")
    @Field(value = "maximum number of relocations after a failed start", most = 10, optional = true)
    private @Nullable Integer maxRelocate;

    @FormParam("failback")
    @Field(value = "move the service to a node with a higher priority", optional = true)
    private @Nullable Boolean failback;

    @FormParam("group")
    @Field(value = "HA group", pattern = "(" + HaAccess.NAME + ")?", rule = HaAccess.NAME_RULE, optional = true)
    private @Nullable String group;

    @FormParam("type")
    @Field(
            value = "service type, which must match the ID",
            pattern = "[a-z][a-z0-9-]*",
            rule = "a type such as vm",
            optional = true)
    private @Nullable String type;

    @FormParam("comment")
    @Field(value = "comment", longest = 4096, optional = true)
    private @Nullable String comment;

    /** Not in the original, whose guests have theirs elsewhere. */
    @FormParam("options")
    @Field(
            value = "runtime options, one per line, such as agent=heartbeat:apache; requires Permissions.Modify on /",
            pattern = "([A-Za-z][A-Za-z0-9_-]*=[^\\n]*(\\n|$))*",
            rule = "KEY=VALUE on each line",
            longest = 65536,
            optional = true)
    private @Nullable String options;

    /** Refuses to set or delete a runtime's keys unless the caller is root-equivalent: they decide what runs as root on the nodes. */
    static void authorize(Set<String> keys, Caller caller) {
        for (var key : keys) {
            if (!OF_MANAGER.contains(key) && !caller.isRootEquivalent()) {
                throw ApiException.forbidden(
                        "Permissions.Modify on / to change '" + key + "', because agents run as root");
            }
        }
    }

    /** By key of the file. */
    Map<String, String> given() {
        var given = new LinkedHashMap<String, String>();
        HaAccess.put(given, "state", state);
        HaAccess.put(given, "max_restart", maxRestart);
        HaAccess.put(given, "max_relocate", maxRelocate);
        HaAccess.put(given, "failback", failback);
        HaAccess.put(given, "group", group);
        HaAccess.put(given, "comment", comment);
        if (options != null) {
            options.lines().map(line -> line.split("=", 2)).forEach(option -> given.put(option[0], option[1]));
        }
        return given;
    }

    /** Returns the type that the client gave. */
    Optional<String> type() {
        return Optional.ofNullable(type);
    }

    /** Refuses a type that contradicts the service ID. */
    void checkType(String service) {
        if (type != null && !service.startsWith(type + ":")) {
            throw ApiException.invalid("type", "'" + type + "' does not match the service ID " + service);
        }
    }
}
