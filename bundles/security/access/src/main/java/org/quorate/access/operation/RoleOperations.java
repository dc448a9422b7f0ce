package org.quorate.access.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.operation.AccountReplies.Role;
import org.quorate.access.operation.Names.Privileges;
import org.quorate.access.operation.Names.RoleId;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Manages roles, which are named sets of privileges. */
@Component
public final class RoleOperations implements OperationProvider {
    private static final String PRIVILEGES = "privs";
    private static final String WHAT = "comma-separated privileges";

    private final Accounts accounts;

    /** Creates the provider. */
    @Activate
    public RoleOperations(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    @Operation("List the built-in and custom roles.")
    @Route("GET /access/roles")
    @Command("role list")
    @Command("pveum role list")
    @Allowed(Allowed.USERS)
    public List<Role> list() {
        var roles = new ArrayList<Role>();
        var builtIn = accounts.knownRoles();
        builtIn.forEach(
                (role, privileges) -> roles.add(new Role(role, String.join(",", new TreeSet<>(privileges)), true)));
        accounts.present().entries(Kind.ROLE).forEach((role, fields) -> {
            if (!builtIn.containsKey(role)) {
                roles.add(
                        new Role(role, String.join(",", UserConfig.words(fields.getOrDefault(PRIVILEGES, ""))), false));
            }
        });
        return roles;
    }

    @Operation("Create a role.")
    @Route("POST /access/roles")
    @Command("role add {roleid}")
    @Command("pveum role add {roleid}")
    @Allowed(value = "Sys.Modify", path = Edits.PLACE)
    public void add(Caller caller, RoleId role, @Field(WHAT) @Default("") Privileges privs)
            throws AccessRefusedException, InterruptedException {
        new Rights(accounts, caller).change(present -> {
            if (accounts.knownRoles().containsKey(role.id())
                    || present.entries(Kind.ROLE).containsKey(role.id())) {
                throw OperationException.invalid("roleid", "already exists");
            }
            return present.with(Kind.ROLE, role.id(), Map.of(PRIVILEGES, privs.text()));
        });
    }

    private Set<String> customPrivileges(UserConfig file, String role) {
        if (accounts.knownRoles().containsKey(role)) {
            throw OperationException.invalid("roleid", "role " + role + " is built in and cannot be changed");
        }
        return UserConfig.words(Edits.existing(file, Kind.ROLE, role).getOrDefault(PRIVILEGES, ""));
    }

    @Operation("Show the privileges of a role.")
    @Route("GET /access/roles/{roleid}")
    @Command("role show {roleid}")
    @Allowed(Allowed.USERS)
    public Map<String, Boolean> show(RoleId role) {
        var known = accounts.knownRoles().get(role.id());
        var privileges = known != null ? known : customPrivileges(accounts.present(), role.id());
        var shown = new TreeMap<String, Boolean>();
        privileges.forEach(privilege -> shown.put(privilege, true));
        return shown;
    }

    @Operation("Replace or extend the privileges of a role.")
    @Route("PUT /access/roles/{roleid}")
    @Command("role set {roleid}")
    @Command("pveum role modify {roleid}")
    @Allowed(value = "Sys.Modify", path = Edits.PLACE)
    public void change(
            Caller caller,
            RoleId role,
            @Field(WHAT + "; if omitted, the role is unchanged") Optional<Privileges> privs,
            @Field("add to the existing privileges instead of replacing them") boolean append)
            throws AccessRefusedException, InterruptedException {
        new Rights(accounts, caller).change(present -> {
            var next =
                    new TreeSet<>(UserConfig.words(privs.map(Privileges::text).orElse("")));
            var before = customPrivileges(present, role.id());
            if (append || privs.isEmpty()) {
                next.addAll(before);
            }
            return present.with(Kind.ROLE, role.id(), Map.of(PRIVILEGES, String.join(",", next)));
        });
    }

    @Operation("Delete a role and the ACL entries that grant it.")
    @Route("DELETE /access/roles/{roleid}")
    @Command("role remove {roleid}")
    @Command("pveum role delete {roleid}")
    @Allowed(value = "Sys.Modify", path = Edits.PLACE)
    public void remove(Caller caller, RoleId role) throws AccessRefusedException, InterruptedException {
        new Rights(accounts, caller).change(present -> {
            customPrivileges(present, role.id());
            return present.without(Kind.ROLE, role.id());
        });
    }
}
