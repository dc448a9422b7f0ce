package org.quorate.access.users;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Roles that need not be in {@code user.cfg}, with the privileges that calls of this cluster ask for. */
final class Roles {
    /** Takes away what others give. */
    static final String NO_ACCESS = "NoAccess";

    /** Has each privilege, also those that only a plugin knows. */
    private static final String ALL = "Administrator";

    /** Has each privilege to look, also those that only a plugin knows. */
    private static final String AUDITOR = "PVEAuditor";

    private static final String AUDIT = ".Audit";
    private static final Set<String> OF_SYSTEM = Set.of("Sys.Audit", "Sys.Console", "Sys.Syslog");
    private static final Set<String> OF_USERS = Set.of("Group.Allocate", "Realm.AllocateUser", "User.Modify");
    private static final Set<String> OF_AUDITORS = Set.of(
            "Datastore.Audit",
            "Mapping.Audit",
            "Pool.Audit",
            "SDN.Audit",
            "Sys.Audit",
            "VM.Audit",
            "VM.GuestAgent.Audit");

    static final Map<String, Set<String>> KNOWN = known();

    private Roles() {}

    private static Map<String, Set<String>> known() {
        var known = new TreeMap<String, Set<String>>();
        known.put(NO_ACCESS, Set.of());
        known.put(AUDITOR, OF_AUDITORS);
        known.put("PVESysAdmin", OF_SYSTEM);
        known.put("PVEUserAdmin", OF_USERS);
        known.put("PVEAdmin", union(OF_SYSTEM, OF_USERS));
        known.put(ALL, union(union(OF_SYSTEM, OF_USERS), Set.of("Permissions.Modify", "Realm.Allocate", "Sys.Modify")));
        return known;
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        var all = new TreeSet<>(one);
        all.addAll(other);
        return all;
    }

    /** Whether a role has a privilege; one that nobody knows has none. */
    static boolean has(String role, Map<String, Set<String>> own, String privilege) {
        return switch (role) {
            case ALL -> true;
            case AUDITOR -> privilege.endsWith(AUDIT);
            default ->
                KNOWN.getOrDefault(role, own.getOrDefault(role, Set.of())).contains(privilege);
        };
    }
}
