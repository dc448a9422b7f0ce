package org.quorate.access.users;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The built-in roles of Proxmox VE and their privileges. */
final class Roles {
    /** Cancels all other roles. */
    static final String NO_ACCESS = "NoAccess";

    /** Has every privilege, including those of plugins. */
    private static final String ALL = "Administrator";

    /** Has every audit privilege, including those of plugins. */
    private static final String AUDITOR = "PVEAuditor";

    /**
     * The built-in roles of release 0.1.0. Sites could define the other roles themselves, so a definition of one of those in
     * {@code user.cfg} takes precedence: an upgrade must not change what it grants.
     */
    private static final Set<String> RESERVED =
            Set.of(NO_ACCESS, ALL, AUDITOR, "PVEAdmin", "PVESysAdmin", "PVEUserAdmin");

    /** The privileges of the built-in roles, by role name. */
    static final Map<String, Set<String>> KNOWN = known();

    /** All built-in privileges. */
    static final Set<String> PRIVILEGES = KNOWN.getOrDefault(ALL, Set.of());

    private Roles() {}

    private static Map<String, Set<String>> known() {
        var known = new TreeMap<String, Set<String>>();
        addArea(
                known,
                "VM",
                "Audit GuestAgent.Audit Console PowerMgmt Backup Config.CDROM Config.Cloudinit GuestAgent.FileRead"
                        + " GuestAgent.FileWrite GuestAgent.FileSystemMgmt",
                "Allocate Clone Migrate Replicate Snapshot Snapshot.Rollback Config.CPU Config.Memory Config.Disk"
                        + " Config.Network Config.HWType Config.Options GuestAgent.Unrestricted");
        addArea(known, "Datastore", "Audit AllocateSpace", "Allocate AllocateTemplate");
        addArea(known, "Pool", "Audit", "Allocate");
        addArea(known, "SDN", "Audit Use", "Allocate");
        addArea(known, "Mapping", "Audit Use", "Modify");
        known.put("PVESysAdmin", named("Sys", "Audit Console Syslog"));
        known.put("PVEUserAdmin", Set.of("Group.Allocate", "Realm.AllocateUser", "User.Modify"));
        known.put("PVETemplateUser", named("VM", "Audit Clone"));

        var all = new TreeSet<String>();
        known.values().forEach(all::addAll);
        var admin = new TreeSet<>(all);
        admin.remove("Mapping.Modify");
        known.put("PVEAdmin", admin);
        var auditor = new TreeSet<>(all);
        auditor.removeIf(privilege -> !isAudit(privilege));
        known.put(AUDITOR, auditor);
        all.addAll(named("Sys", "Modify PowerMgmt Incoming AccessNetwork"));
        all.addAll(Set.of("Permissions.Modify", "Realm.Allocate"));
        known.put(ALL, all);
        known.put(NO_ACCESS, Set.of());
        known.replaceAll((_, privileges) -> Collections.unmodifiableSet(privileges));
        return Collections.unmodifiableMap(known);
    }

    private static void addArea(Map<String, Set<String>> known, String area, String user, String adminAdds) {
        known.put("PVE" + area + "User", named(area, user));
        known.put("PVE" + area + "Admin", named(area, user + " " + adminAdds));
    }

    private static Set<String> named(String area, String names) {
        var privileges = new TreeSet<String>();
        for (var name : names.split(" ", -1)) {
            privileges.add(area + "." + name);
        }
        return privileges;
    }

    private static boolean isAudit(String privilege) {
        return privilege.endsWith(".Audit");
    }

    /** Returns whether a definition of this role in {@code user.cfg} is ignored. */
    static boolean isReserved(String role) {
        return RESERVED.contains(role);
    }

    /** Returns the built-in roles that apply in addition to these roles of {@code user.cfg}. */
    static Map<String, Set<String>> builtIn(Set<String> defined, Set<String> pluginPrivileges) {
        var roles = new TreeMap<>(KNOWN);
        roles.replaceAll((role, privileges) -> {
            var all = new TreeSet<>(privileges);
            pluginPrivileges.stream()
                    .filter(privilege -> has(role, Map.of(), privilege))
                    .forEach(all::add);
            return all;
        });
        roles.keySet().removeIf(role -> defined.contains(role) && !isReserved(role));
        return roles;
    }

    /** Returns whether a role has a privilege. An unknown role has none. */
    static boolean has(String role, Map<String, Set<String>> defined, String privilege) {
        return switch (role) {
            case ALL -> true;
            case AUDITOR -> isAudit(privilege);
            default ->
                (defined.containsKey(role) && !isReserved(role) ? defined : KNOWN)
                        .getOrDefault(role, Set.of())
                        .contains(privilege);
        };
    }
}
