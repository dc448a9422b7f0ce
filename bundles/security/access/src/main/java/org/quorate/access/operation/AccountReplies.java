package org.quorate.access.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.access.UserConfig;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;

/** The replies of the routes below {@code /access}. Fields that are empty in {@code user.cfg} are omitted. */
public final class AccountReplies {
    private AccountReplies() {}

    /** A realm, as offered at login. {@code tfa} is the type of a compulsory second factor. */
    public record ListedRealm(
            String realm,
            String type,
            Optional<String> comment,
            Optional<String> tfa,
            @JsonName("default") Optional<Boolean> isDefault)
            implements Reply {}

    /** The configuration of a realm without its secrets. The options depend on the type. */
    public record RealmDetails(
            String type, String digest, @Inline Map<String, Object> options) implements Reply {}

    /** The attributes of a user. {@code keys} only shows that second factors exist, because old-style keys are secrets. */
    public record User(
            Optional<Numeric> enable,
            Optional<Numeric> expire,
            Optional<String> firstname,
            Optional<String> lastname,
            Optional<String> email,
            Optional<String> comment,
            Optional<String> keys)
            implements Reply {
        static User of(Map<String, String> fields) {
            return new User(
                    number(fields, "enable"),
                    number(fields, "expire"),
                    text(fields, "firstname"),
                    text(fields, "lastname"),
                    text(fields, "email"),
                    text(fields, "comment"),
                    text(fields, "keys").map(_ -> UserFields.ENROLLED));
        }
    }

    /** An entry in the user list; groups and tokens are present on request. */
    public record ListedUser(
            String userid, @Inline User user, Optional<String> groups, Optional<List<ListedToken>> tokens)
            implements Reply {}

    /** A user with its groups, and its tokens by name. */
    public record UserDetails(@Inline User user, List<String> groups, Map<String, Token> tokens) implements Reply {}

    /** The attributes of an API token. */
    public record Token(
            Optional<Numeric> expire,
            Optional<Numeric> privsep,
            Optional<String> comment,
            @JsonName("root-access") Optional<Boolean> rootAccess)
            implements Reply {
        static Token of(Map<String, String> fields, boolean granted) {
            return new Token(
                    number(fields, "expire"),
                    number(fields, "privsep"),
                    text(fields, "comment"),
                    granted ? Optional.of(true) : Optional.empty());
        }
    }

    /** An entry in a token list. */
    public record ListedToken(String tokenid, @Inline Token token) implements Reply {}

    /** A new token; {@code value} is its secret. */
    public record CreatedToken(@JsonName("full-tokenid") String id, Token info, String value) implements Reply {}

    /** An entry in the group list; {@code users} is comma-separated. */
    public record ListedGroup(String groupid, Optional<String> users, Optional<String> comment) implements Reply {
        static ListedGroup of(String id, Map<String, String> fields) {
            return new ListedGroup(id, text(fields, "users"), text(fields, "comment"));
        }
    }

    /** A group with its members. */
    public record GroupDetails(Set<String> members, String comment) implements Reply {}

    /** A role; {@code special} marks the built-in roles. */
    public record Role(String roleid, String privs, boolean special) implements Reply {}

    /** An ACL entry; {@code type} is {@code user}, {@code group} or {@code token}. */
    public record AclEntry(String path, String ugid, String type, String roleid, boolean propagate) implements Reply {
        static AclEntry of(UserConfig.Rule rule) {
            boolean group = rule.subject().startsWith(UserConfig.GROUP);
            boolean token = rule.subject().contains(UserConfig.TOKEN);
            return new AclEntry(
                    rule.path(),
                    group ? rule.subject().substring(1) : rule.subject(),
                    group ? "group" : token ? "token" : "user",
                    rule.role(),
                    rule.propagates());
        }
    }

    private static Optional<String> text(Map<String, String> fields, String name) {
        return Optional.ofNullable(fields.get(name)).filter(value -> !value.isEmpty());
    }

    private static Optional<Numeric> number(Map<String, String> fields, String name) {
        return text(fields, name).map(Numeric::new);
    }
}
