package org.quorate.access.users;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Generates small configurations and requests from few names, so that their parts often meet. */
record RandomAccounts(Random random) {
    static final List<String> USERS = List.of("root@pam", "a@pve", "b@pve", "c@pve", "d@pve");
    static final List<String> TOKENS = USERS.stream()
            .flatMap(user -> List.of(user + "!t1", user + "!t2").stream())
            .toList();
    static final List<String> POOLS = List.of("p", "p/q", "r");
    static final List<String> GUESTS = List.of("100", "101", "102");
    static final List<String> ACL_PATHS = List.of(
            "/",
            "/access",
            "/access/groups/g1",
            "/nodes",
            "/nodes/n1",
            "/storage",
            "/storage/s",
            "/vms",
            "/vms/100",
            "/vms/101",
            "/pool",
            "/pool/p",
            "/pool/p/q",
            "/pool/r");

    private static final List<String> GROUPS = List.of("g1", "g2");
    private static final List<String> CUSTOM_ROLES = List.of("R1", "R2");
    private static final List<String> ROLES =
            List.of("Administrator", "Administrator", "PVEAdmin", "PVEUserAdmin", "PVEVMAdmin", "NoAccess", "R1", "R2");
    static final List<String> PRIVILEGES = List.of(
            "Permissions.Modify",
            "Sys.Modify",
            "Sys.Console",
            "User.Modify",
            "Group.Allocate",
            "Realm.AllocateUser",
            "Datastore.Allocate",
            "VM.Allocate");

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String some(List<String> choices) {
        return choices.stream().filter(_ -> random.nextInt(3) == 0).collect(Collectors.joining(","));
    }

    private int flag() {
        return random.nextInt(2);
    }

    private String aclPath() {
        return random.nextInt(3) == 0 ? "/" : any(ACL_PATHS);
    }

    /** Some entries name users, tokens, groups and roles that do not exist. */
    String file() {
        var lines = new ArrayList<String>();
        USERS.stream()
                .filter(_ -> random.nextInt(8) > 0)
                .forEach(user -> lines.add("user:%s:%d:0::::::".formatted(user, Math.min(1, random.nextInt(8)))));
        TOKENS.stream()
                .filter(_ -> random.nextBoolean())
                .forEach(token -> lines.add("token:%s:0:%d::".formatted(token, flag())));
        GROUPS.stream()
                .filter(_ -> random.nextInt(4) > 0)
                .forEach(group -> lines.add("group:%s:%s::".formatted(group, some(USERS))));
        POOLS.forEach(pool -> lines.add("pool:%s::%s:%s:".formatted(pool, some(GUESTS), some(List.of("s")))));
        CUSTOM_ROLES.stream()
                .filter(_ -> random.nextInt(3) > 0)
                .forEach(role -> lines.add("role:%s:%s:".formatted(role, some(PRIVILEGES))));
        for (int i = 0; i < 14; i++) {
            var subject = any(List.of(any(USERS), any(USERS), any(TOKENS), "@" + any(GROUPS)));
            lines.add("acl:%d:%s:%s:%s:".formatted(Math.min(1, random.nextInt(5)), aclPath(), subject, any(ROLES)));
        }
        return String.join("\n", lines) + "\n";
    }

    /** Returns a request for {@link AccessRoutes}. */
    String request() {
        var user = "users/" + any(USERS);
        var token = user + "/token/" + any(List.of("t1", "t2"));
        var subject = any(List.of("users=" + any(USERS), "tokens=" + any(TOKENS), "groups=" + any(GROUPS)));
        var entry = "PUT acl path=%s roles=%s %s propagate=%d".formatted(aclPath(), any(ROLES), subject, flag());
        return any(List.of(
                "POST users userid=" + any(USERS) + " groups=" + some(GROUPS),
                "PUT " + user + " groups=" + some(GROUPS),
                "PUT " + user + " " + any(List.of("enable=0", "enable=1", "expire=1", "expire=0", "keys=x")),
                "DELETE " + user,
                "POST " + token + " privsep=" + flag() + any(List.of("", "", " root-access=1")),
                "PUT " + token + " " + any(List.of("privsep=", "expire=", "root-access=")) + flag(),
                "DELETE " + token,
                any(List.of("POST groups groupid=", "DELETE groups/")) + any(GROUPS),
                any(List.of("POST roles roleid=", "PUT roles/")) + any(CUSTOM_ROLES) + " privs=" + some(PRIVILEGES),
                "DELETE roles/" + any(CUSTOM_ROLES),
                entry,
                entry,
                entry + " delete=1"));
    }

    /** Returns new members for a pool, as its fields in {@code user.cfg}. */
    Map<String, String> poolMembers() {
        return Map.of("vms", some(GUESTS), "storages", some(List.of("s")));
    }
}
