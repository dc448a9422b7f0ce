package org.quorate.access.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.operation.AccountReplies.ListedToken;
import org.quorate.access.operation.AccountReplies.ListedUser;
import org.quorate.access.operation.AccountReplies.Token;
import org.quorate.access.operation.AccountReplies.User;
import org.quorate.access.operation.AccountReplies.UserDetails;
import org.quorate.access.operation.Names.NameList;
import org.quorate.access.operation.Names.UserId;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Manages users and their passwords. */
@Component
public final class UserOperations implements OperationProvider {
    private static final String CONFIRMATION = "confirmation-password";

    private final Accounts accounts;
    private final AccessControl access;

    /** Creates the provider. */
    @Activate
    public UserOperations(@Reference Accounts accounts, @Reference AccessControl access) {
        this.accounts = accounts;
        this.access = access;
    }

    @Operation("List the users.\nThe list has the caller, and the users that the caller manages or audits.")
    @Route("GET /access/users")
    @Command("user list")
    @Command("pveum user list")
    @Allowed(Allowed.USERS)
    public List<ListedUser> list(
            Caller caller,
            @Field("list only enabled (1) or disabled (0) users") Optional<Boolean> enabled,
            @Field("include groups and tokens") boolean full) {
        var rights = new Rights(accounts, caller);
        var users = new ArrayList<ListedUser>();
        var file = accounts.present();
        var groups = new GroupsByUser(file);
        var tokens = full ? tokensByUser(file) : Map.<String, Map<String, Token>>of();
        file.entries(Kind.USER).forEach((id, fields) -> {
            boolean wanted = enabled.isEmpty() || enabled.get() != "0".equals(fields.get("enable"));
            if (wanted && (rights.is(id) || rights.mayRead(groups.of(id)))) {
                users.add(
                        full
                                ? inFull(id, User.of(fields), groups.of(id), tokens.getOrDefault(id, Map.of()))
                                : new ListedUser(id, User.of(fields), Optional.empty(), Optional.empty()));
            }
        });
        return users;
    }

    private static ListedUser inFull(String id, User user, List<String> groups, Map<String, Token> tokens) {
        var listed = tokens.entrySet().stream()
                .map(token -> new ListedToken(token.getKey(), token.getValue()))
                .toList();
        return new ListedUser(id, user, Optional.of(String.join(",", groups)), Optional.of(listed));
    }

    @Operation("Create a user.")
    @Route("POST /access/users")
    @Command(value = "user add {userid}", prompted = "password")
    @Command(value = "pveum user add {userid}", prompted = "password")
    @Allowed(Allowed.USERS)
    public void add(
            Caller caller,
            UserId user,
            @Secret @Field(value = "initial password", longest = 128) Optional<String> password,
            @Field("comma-separated groups") Optional<NameList> groups,
            UserFields fields)
            throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        rights.requireRealm(user.id());
        rights.requireGroups(groups.map(NameList::names).orElse(Set.of()));
        if (password.isPresent()) {
            rights.requireStoredPassword(user.id());
            Edits.checkPassword(password.get());
        }
        rights.change(present -> {
            if (present.entries(Kind.USER).containsKey(user.id())) {
                throw OperationException.invalid("userid", "already exists");
            }
            var added = present.with(Kind.USER, user.id(), fields.over(Map.of("enable", "1", "expire", "0")));
            return groups.isEmpty() ? added : inGroups(added, user.id(), groups.get(), false);
        });
        if (password.isPresent()) {
            try {
                access.setPassword(user.id(), password.get());
            } catch (AccessRefusedException e) {
                accounts.change(present -> present.without(Kind.USER, user.id()));
                throw e;
            }
        }
    }

    private static UserConfig inGroups(UserConfig file, String user, NameList list, boolean also) {
        var groups = new TreeSet<>(list.names());
        var known = file.entries(Kind.GROUP);
        for (var group : groups) {
            if (!known.containsKey(group)) {
                throw OperationException.invalid("groups", "group " + group + " does not exist");
            }
        }
        if (also) {
            groups.addAll(new GroupsByUser(file).of(user));
        }
        return file.inGroups(user, groups);
    }

    @Operation("Show a user with its groups and tokens.")
    @Route("GET /access/users/{userid}")
    @Command("user show {userid}")
    @Allowed(Allowed.USERS)
    public UserDetails show(Caller caller, UserId user) {
        var file = accounts.present();
        new Rights(accounts, caller).requireRead(file, user.id());
        return new UserDetails(
                User.of(Edits.existing(file, Kind.USER, user.id())),
                new GroupsByUser(file).of(user.id()),
                tokensByUser(file).getOrDefault(user.id(), Map.of()));
    }

    /** Returns the tokens of each user by name. */
    private Map<String, Map<String, Token>> tokensByUser(UserConfig file) {
        var granted = accounts.rootTokens();
        var tokens = new HashMap<String, Map<String, Token>>();
        file.entries(Kind.TOKEN).forEach((id, fields) -> {
            var user = UserConfig.userOf(id);
            if (!user.equals(id)) {
                tokens.computeIfAbsent(user, _ -> new TreeMap<>())
                        .put(id.substring(user.length() + 1), Token.of(fields, granted.contains(id)));
            }
        });
        return tokens;
    }

    @Operation("Change a user.\nOmitted fields are unchanged.")
    @Route("PUT /access/users/{userid}")
    @Command("user set {userid}")
    @Command("pveum user modify {userid}")
    @Allowed(Allowed.USERS)
    public void change(
            Caller caller,
            UserId user,
            @Field("comma-separated groups") Optional<NameList> groups,
            @Field("add to the existing groups instead of replacing them") boolean append,
            UserFields fields)
            throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        rights.change(present -> {
            rights.requireManage(present, user.id());
            if (fields.setsLogin()) {
                rights.requireControl(List.of(user.id()));
            }
            rights.requireGroups(groups.map(NameList::names).orElse(Set.of()));
            var before = Edits.existing(present, Kind.USER, user.id());
            var after = fields.over(before);
            protectFactors(rights, before.getOrDefault("keys", ""), after.getOrDefault("keys", ""));
            var next = present.with(Kind.USER, user.id(), after);
            if (groups.isPresent()) {
                next = inGroups(next, user.id(), groups.get(), append);
                var left = new TreeSet<>(new GroupsByUser(present).of(user.id()));
                left.removeAll(Set.copyOf(new GroupsByUser(next).of(user.id())));
                if (!left.isEmpty()) {
                    rights.requireGroups(left);
                }
            }
            return next;
        });
    }

    private static void protectFactors(Rights rights, String before, String after) {
        if (!before.equals(after) && (rights.isToken() || !rights.caller().isRootEquivalent())) {
            throw OperationException.forbidden(
                    "changing 'keys' requires Permissions.Modify on / and is not allowed with an API token");
        }
    }

    @Operation("Delete a user with its tokens, ACL entries and password.")
    @Route("DELETE /access/users/{userid}")
    @Command("user remove {userid}")
    @Command("pveum user delete {userid}")
    @Allowed(Allowed.USERS)
    public void remove(Caller caller, UserId user) throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, caller);
        rights.requireRealm(user.id());
        if (user.id().equals(UserConfig.ROOT)) {
            throw OperationException.invalid("userid", UserConfig.ROOT + " cannot be removed");
        }
        rights.change(present -> {
            rights.requireManage(present, user.id());
            Edits.existing(present, Kind.USER, user.id());
            return present.without(Kind.USER, user.id());
        });
    }

    @Operation(
            "Set the password of a user.\nA command reads it from the terminal or standard input. The user is the caller, or one whom the caller may delete. An API token cannot set passwords.")
    @Route("PUT /access/password")
    @Command(value = "user|pveum passwd {userid}", prompted = "password", fixed = CONFIRMATION)
    @Allowed(Allowed.USERS)
    public void password(
            OperationContext context,
            UserId user,
            @Secret @Field(value = "new password", longest = 128) String password,
            @Name(CONFIRMATION)
                    @Secret
                    @Field(value = "the caller's own password; root@pam can omit it", longest = 4096)
                    Optional<String> confirmation)
            throws AccessRefusedException, InterruptedException {
        var rights = new Rights(accounts, context.caller());
        rights.requireLogin("passwords");
        var file = accounts.present();
        if (!rights.is(user.id())) {
            rights.requireManage(file, user.id());
            rights.requireRealm(user.id());
        }
        Edits.existing(file, Kind.USER, user.id());
        rights.requireStoredPassword(user.id());
        Edits.checkPassword(password);
        rights.requirePassword(access, CONFIRMATION, confirmation, context.origin());
        access.setPassword(user.id(), password);
    }
}
