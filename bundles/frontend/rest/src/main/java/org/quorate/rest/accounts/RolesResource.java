package org.quorate.rest.accounts;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.rest.accounts.AccountReplies.Role;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/roles}: named sets of privileges. */
@Component(service = RolesResource.class)
@JakartarsResource
@Path("access/roles")
public final class RolesResource {
    private static final String PRIVILEGES = "privs";
    private static final String WHAT = "comma-separated privileges";

    private final Accounts accounts;

    /** Creates the resource. */
    @Activate
    public RolesResource(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    /** Lists the built-in and custom roles. */
    @GET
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

    /** Creates a role. */
    @POST
    @Allowed(value = "Sys.Modify", path = Edits.PLACE)
    public void add(
            @FormParam("roleid") @Field(value = "role name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String role,
            @FormParam(PRIVILEGES)
                    @Field(value = WHAT, pattern = Names.LIST, rule = Names.LIST_RULE, longest = 2048, optional = true)
                    @Nullable
                    String privileges,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).change(present -> {
            if (accounts.knownRoles().containsKey(role)
                    || present.entries(Kind.ROLE).containsKey(role)) {
                throw ApiException.invalid("roleid", "already exists");
            }
            return present.with(Kind.ROLE, role, Map.of(PRIVILEGES, privileges == null ? "" : privileges));
        });
    }

    private UserConfig mustHave(UserConfig file, String role) {
        if (accounts.knownRoles().containsKey(role)) {
            throw ApiException.invalid("roleid", "role " + role + " is built in and cannot be changed");
        }
        if (!file.entries(Kind.ROLE).containsKey(role)) {
            throw Edits.missing("role", role);
        }
        return file;
    }

    /** Returns the privileges of a role. */
    @GET
    @Path("{roleid}")
    @Allowed(Allowed.USERS)
    public Map<String, Boolean> role(
            @PathParam("roleid") @Field(value = "role name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String role) {
        var known = accounts.knownRoles().get(role);
        var privileges = known != null
                ? known
                : UserConfig.words(mustHave(accounts.present(), role)
                        .entries(Kind.ROLE)
                        .getOrDefault(role, Map.of())
                        .getOrDefault(PRIVILEGES, ""));
        var shown = new TreeMap<String, Boolean>();
        privileges.forEach(privilege -> shown.put(privilege, true));
        return shown;
    }

    /** Replaces or extends the privileges of a role. */
    @PUT
    @Path("{roleid}")
    @Allowed(value = "Sys.Modify", path = Edits.PLACE)
    public void change(
            @PathParam("roleid") @Field(value = "role name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String role,
            @FormParam(PRIVILEGES) @Field(value = WHAT, pattern = Names.LIST, rule = Names.LIST_RULE, longest = 2048)
                    String privileges,
            @FormParam("append")
                    @Field(value = "add to the existing privileges instead of replacing them", optional = true)
                    @Nullable
                    Boolean append,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).change(present -> {
            var next = new TreeSet<>(UserConfig.words(privileges));
            var before = mustHave(present, role).entries(Kind.ROLE).getOrDefault(role, Map.of());
            if (Boolean.TRUE.equals(append)) {
                next.addAll(UserConfig.words(before.getOrDefault(PRIVILEGES, "")));
            }
            return present.with(Kind.ROLE, role, Map.of(PRIVILEGES, String.join(",", next)));
        });
    }

    /** Deletes a role and the ACL entries that grant it. */
    @DELETE
    @Path("{roleid}")
    @Allowed(value = "Sys.Modify", path = Edits.PLACE)
    public void remove(
            @PathParam("roleid") @Field(value = "role name", pattern = Names.PLAIN, rule = Names.PLAIN_RULE)
                    String role,
            @Context SecurityContext context)
            throws InterruptedException {
        Rights.of(accounts, context).change(present -> mustHave(present, role).without(Kind.ROLE, role));
    }
}
