package org.quorate.access.operation;

import java.util.Set;
import org.quorate.access.UserConfig;
import org.quorate.spi.operation.Name;
import org.quorate.spi.rest.Field;

/** The parameters that name the objects in {@code user.cfg}. */
final class Names {
    private static final String PLAIN = "[A-Za-z0-9._-]{1,64}";
    private static final String PLAIN_RULE = "letters, digits, dots, hyphens and underscores";
    private static final String LIST = "[^:\\s]*";
    private static final String LIST_RULE = "a comma-separated list of names";

    private Names() {}

    record UserId(
            @Name("userid")
            @Field(
                    value = "user ID, such as joe@pve",
                    pattern = UserConfig.ANY_USER_ID,
                    rule = "a user name with a realm, such as joe@pve")
            String id) {}

    record TokenId(
            UserId user,

            @Field(
                    value = "token name",
                    pattern = "[A-Za-z][A-Za-z0-9._-]{1,63}",
                    rule = "a letter followed by 1 to 63 letters, digits, dots, hyphens or underscores")
            String tokenid) {
        String id() {
            return user.id() + UserConfig.TOKEN + tokenid;
        }
    }

    record GroupId(
            @Name("groupid") @Field(value = "group name", pattern = PLAIN, rule = PLAIN_RULE)
            String id) {}

    record RoleId(
            @Name("roleid") @Field(value = "role name", pattern = PLAIN, rule = PLAIN_RULE)
            String id) {}

    record RealmId(
            @Name("realm") @Field(value = "realm name", pattern = PLAIN, rule = PLAIN_RULE)
            String id) {}

    record AclPath(
            @Field(value = "ACL path", pattern = "/[A-Za-z0-9._/-]*", rule = "an absolute path, such as / or /nodes/n1")
            String text) {
        String normalized() {
            return UserConfig.normalize(text);
        }
    }

    record NameList(
            @Field(value = "names", pattern = LIST, rule = LIST_RULE)
            String text) {
        Set<String> names() {
            return UserConfig.words(text);
        }
    }

    record Privileges(
            @Field(value = "privileges", pattern = LIST, rule = LIST_RULE, longest = 2048)
            String text) {}
}
