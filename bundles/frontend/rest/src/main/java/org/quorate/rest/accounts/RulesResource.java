package org.quorate.rest.accounts;

import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.UserConfig.Rule;
import org.quorate.pve.formats.Spelling;
import org.quorate.rest.accounts.AccountReplies.AclEntry;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/acl}: the access control list. */
@Component(service = RulesResource.class)
@JakartarsResource
@Path("access/acl")
public final class RulesResource {
    private static final String MODIFY = "Permissions.Modify";

    /** The privilege that substitutes for {@link #MODIFY} below each of these paths. */
    private static final Map<String, String> SUBSTITUTES =
            Map.of("/vms/", "VM.Allocate", "/storage/", "Datastore.Allocate", "/pool/", "Pool.Allocate");

    private final Accounts accounts;

    /** Creates the resource. */
    @Activate
    public RulesResource(@Reference Accounts accounts) {
        this.accounts = accounts;
    }

    /** Lists one entry per path, subject and role. */
    @GET
    @Allowed(value = "Sys.Audit", path = Edits.PLACE)
    public List<AclEntry> list() {
        return accounts.present().rules().stream().map(RulesResource::shown).toList();
    }

    private static AclEntry shown(Rule rule) {
        boolean group = rule.subject().startsWith(UserConfig.GROUP);
        boolean token = rule.subject().contains(UserConfig.TOKEN);
        return new AclEntry(
                rule.path(),
                group ? rule.subject().substring(1) : rule.subject(),
                group ? "group" : token ? "token" : "user",
                rule.role(),
                rule.propagates());
    }

    /** Grants or revokes each role for each user, group and token. */
    @PUT
    @Allowed(Allowed.USERS)
    public void change(
            @FormParam("path") @Field(value = "ACL path", pattern = Names.PATH, rule = Names.PATH_RULE) String path,
            @FormParam("roles") @Field(value = "comma-separated roles", pattern = Names.LIST, rule = Names.LIST_RULE)
                    String roles,
            @FormParam("users")
                    @Field(
                            value = "comma-separated users",
                            pattern = Names.LIST,
                            rule = Names.LIST_RULE,
                            optional = true)
                    @Nullable
                    String users,
            @FormParam("groups")
                    @Field(
                            value = "comma-separated groups",
                            pattern = Names.LIST,
                            rule = Names.LIST_RULE,
                            optional = true)
                    @Nullable
                    String groups,
            @FormParam("tokens")
                    @Field(
                            value = "comma-separated API tokens",
                            pattern = Names.LIST,
                            rule = Names.LIST_RULE,
                            optional = true)
                    @Nullable
                    String tokens,
            @FormParam("propagate")
                    @Field(value = "also apply to the paths below; default: 1", optional = true)
                    @Nullable
                    Boolean propagates,
            @FormParam("delete") @Field(value = "remove the entries instead of adding them", optional = true) @Nullable
                    Boolean delete,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        rights.change(present -> {
            requireGrant(
                    rights.caller(),
                    present,
                    UserConfig.normalize(path),
                    UserConfig.words(roles),
                    !Boolean.FALSE.equals(propagates));
            var subjects = new ArrayList<String>();
            add(subjects, "users", users, "", present.entries(Kind.USER).keySet());
            add(subjects, "tokens", tokens, "", present.entries(Kind.TOKEN).keySet());
            add(
                    subjects,
                    "groups",
                    groups,
                    UserConfig.GROUP,
                    present.entries(Kind.GROUP).keySet());
            var known = new ArrayList<>(accounts.knownRoles().keySet());
            known.addAll(present.entries(Kind.ROLE).keySet());
            var given = new ArrayList<String>();
            add(given, "roles", roles, "", Set.copyOf(known));
            var next = present;
            for (var subject : subjects) {
                for (var role : given) {
                    var rule = new Rule(!Boolean.FALSE.equals(propagates), path, subject, role);
                    next = Boolean.TRUE.equals(delete) ? next.without(rule) : next.with(rule);
                }
            }
            return next;
        });
    }

    /** With a substitute privilege, the caller can only pass on what it has itself. */
    private void requireGrant(Caller caller, UserConfig file, String path, Set<String> roles, boolean propagates) {
        if (caller.may(MODIFY, path)) {
            return;
        }
        if (SUBSTITUTES.entrySet().stream()
                .noneMatch(area -> path.startsWith(area.getKey()) && caller.may(area.getValue(), path))) {
            throw ApiException.forbidden(MODIFY + " on " + path);
        }
        for (var role : roles) {
            var defined = file.entries(Kind.ROLE).getOrDefault(role, Map.of()).getOrDefault("privs", "");
            var privileges = accounts.knownRoles().getOrDefault(role, UserConfig.words(defined));
            // A role without privileges takes inherited ones away, as NoAccess does.
            if (privileges.isEmpty()
                    || !privileges.stream()
                            .allMatch(privilege -> caller.may(privilege, path)
                                    && (!propagates || caller.may(privilege, path + "/*")))) {
                throw ApiException.forbidden(
                        MODIFY + " on " + path + " for role " + role + ", which is not within your own privileges");
            }
        }
    }

    private static void add(
            List<String> names, String parameter, @Nullable String list, String before, Set<String> known) {
        for (var name : UserConfig.words(list == null ? "" : list)) {
            if (!known.contains(name)) {
                // Only roles are suggested: the caller may not be allowed to list users, groups or tokens.
                var hint = parameter.equals("roles") ? Spelling.hint(name, known) : "";
                throw ApiException.invalid(parameter, name + " does not exist" + hint);
            }
            names.add(before + name);
        }
    }
}
