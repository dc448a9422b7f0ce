package org.quorate.rest.accounts;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.rest.accounts.AccountReplies.ListedToken;
import org.quorate.rest.accounts.AccountReplies.ListedUser;
import org.quorate.rest.accounts.AccountReplies.Token;
import org.quorate.rest.accounts.AccountReplies.User;
import org.quorate.rest.accounts.AccountReplies.UserDetails;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /access/users}. */
@Component(service = UsersResource.class)
@JakartarsResource
@Path("access/users")
public final class UsersResource {
    private final Accounts accounts;
    private final AccessControl access;

    /** Creates the resource. */
    @Activate
    public UsersResource(@Reference Accounts accounts, @Reference AccessControl access) {
        this.accounts = accounts;
        this.access = access;
    }

    /** Lists the users that the caller manages or audits, and the caller. */
    @GET
    @Allowed(Allowed.USERS)
    public List<ListedUser> list(
            @QueryParam("enabled")
                    @Field(value = "list only enabled (1) or disabled (0) users", optional = true)
                    @Nullable
                    Boolean enabled,
            @QueryParam("full") @Field(value = "include groups and tokens", optional = true) @Nullable Boolean full,
            @Context SecurityContext context) {
        var rights = Rights.of(accounts, context);
        var users = new ArrayList<ListedUser>();
        var file = accounts.present();
        file.entries(Kind.USER).forEach((id, fields) -> {
            boolean wanted = enabled == null || enabled != "0".equals(fields.get("enable"));
            if (wanted && (rights.is(id) || rights.mayRead(file, id))) {
                users.add(listed(file, id, User.of(fields), Boolean.TRUE.equals(full)));
            }
        });
        return users;
    }

    private static ListedUser listed(UserConfig file, String id, User user, boolean full) {
        if (!full) {
            return new ListedUser(id, user, Optional.empty(), Optional.empty());
        }
        var tokens = tokensOf(file, id).entrySet().stream()
                .map(token -> new ListedToken(token.getKey(), token.getValue()))
                .toList();
        return new ListedUser(id, user, Optional.of(String.join(",", Edits.groupsOf(file, id))), Optional.of(tokens));
    }

    /** Creates a user. */
    @POST
    @Allowed(Allowed.USERS)
    public void add(
            @FormParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @FormParam("password") @Field(value = "initial password", longest = 128, optional = true) @Nullable
                    String password,
            @FormParam("groups")
                    @Field(
                            value = "comma-separated groups",
                            pattern = Names.LIST,
                            rule = Names.LIST_RULE,
                            optional = true)
                    @Nullable
                    String groups,
            @BeanParam UserFields fields,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        rights.requireRealm(user);
        rights.requireGroups(UserConfig.words(groups == null ? "" : groups));
        if (password != null) {
            rights.requireStoredPassword(user);
            Edits.checkPassword(password);
        }
        rights.change(present -> {
            if (present.entries(Kind.USER).containsKey(user)) {
                throw ApiException.invalid("userid", "already exists");
            }
            var added = present.with(Kind.USER, user, fields.over(Map.of("enable", "1", "expire", "0")));
            return groups == null ? added : inGroups(added, user, groups, false);
        });
        if (password != null) {
            try {
                access.setPassword(user, password);
            } catch (AccessRefusedException e) {
                Edits.change(accounts, present -> present.without(Kind.USER, user));
                throw ApiException.conflict(e.getMessage());
            }
        }
    }

    private static UserConfig inGroups(UserConfig file, String user, String list, boolean also) {
        var groups = new TreeSet<>(UserConfig.words(list));
        var known = file.entries(Kind.GROUP);
        for (var group : groups) {
            if (!known.containsKey(group)) {
                throw ApiException.invalid("groups", "group " + group + " does not exist");
            }
        }
        if (also) {
            groups.addAll(Edits.groupsOf(file, user));
        }
        return file.inGroups(user, groups);
    }

    private static Map<String, String> fields(UserConfig file, String user) {
        var fields = file.entries(Kind.USER).get(user);
        if (fields == null) {
            throw Edits.missing("user", user);
        }
        return fields;
    }

    /** Returns a user with its groups and tokens. */
    @GET
    @Path("{userid}")
    @Allowed(Allowed.USERS)
    public UserDetails user(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @Context SecurityContext context) {
        var file = accounts.present();
        Rights.of(accounts, context).requireRead(file, user);
        return new UserDetails(User.of(fields(file, user)), Edits.groupsOf(file, user), tokensOf(file, user));
    }

    /** Returns the tokens of a user by name. */
    private static Map<String, Token> tokensOf(UserConfig file, String user) {
        var tokens = new TreeMap<String, Token>();
        file.entries(Kind.TOKEN).forEach((id, fields) -> {
            if (id.startsWith(user + UserConfig.TOKEN)) {
                tokens.put(id.substring(user.length() + 1), Token.of(fields));
            }
        });
        return tokens;
    }

    /** Updates a user. Omitted fields are unchanged. */
    @PUT
    @Path("{userid}")
    @Allowed(Allowed.USERS)
    public void change(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @FormParam("groups")
                    @Field(
                            value = "comma-separated groups",
                            pattern = Names.LIST,
                            rule = Names.LIST_RULE,
                            optional = true)
                    @Nullable
                    String groups,
            @FormParam("append")
                    @Field(value = "add to the existing groups instead of replacing them", optional = true)
                    @Nullable
                    Boolean append,
            @BeanParam UserFields fields,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        rights.change(present -> {
            rights.requireManage(present, user);
            rights.requireGroups(UserConfig.words(groups == null ? "" : groups));
            var before = fields(present, user);
            var after = fields.over(before);
            protectFactors(rights, before.getOrDefault("keys", ""), after.getOrDefault("keys", ""));
            var next = present.with(Kind.USER, user, after);
            if (groups != null) {
                next = inGroups(next, user, groups, Boolean.TRUE.equals(append));
                var left = new TreeSet<>(Edits.groupsOf(present, user));
                left.removeAll(Set.copyOf(Edits.groupsOf(next, user)));
                if (!left.isEmpty()) {
                    rights.requireGroups(left);
                }
            }
            return next;
        });
    }

    private static void protectFactors(Rights rights, String before, String after) {
        if (!before.equals(after) && (rights.isToken() || !rights.caller().isRootEquivalent())) {
            throw ApiException.forbidden(
                    "changing 'keys' requires Permissions.Modify on / and is not allowed with an API token");
        }
    }

    /** Deletes a user with its tokens, ACL entries and password. */
    @DELETE
    @Path("{userid}")
    @Allowed(Allowed.USERS)
    public void remove(
            @PathParam("userid")
                    @Field(value = "user ID, such as joe@pve", pattern = Names.USER, rule = Names.USER_RULE)
                    String user,
            @Context SecurityContext context)
            throws InterruptedException {
        var rights = Rights.of(accounts, context);
        rights.requireRealm(user);
        if (user.equals(UserConfig.ROOT)) {
            throw ApiException.invalid("userid", UserConfig.ROOT + " cannot be removed");
        }
        rights.change(present -> {
            rights.requireManage(present, user);
            fields(present, user);
            return present.without(Kind.USER, user);
        });
    }
}
