package org.quorate.cli.api;

import java.util.List;
import java.util.stream.Stream;

/**
 * A command of {@code pveum} and the route that it calls.
 *
 * @param words the name, such as {@code user token add}
 * @param arguments the API names of the positional arguments, with {@code ?} after an optional one; those that the path does not contain
 *     are sent as parameters
 * @param options the options for help, completion and abbreviations; the route decides which are valid
 */
record PveumCommand(
        List<String> words, List<String> arguments, Verb verb, String path, List<String> options, String summary) {
    private static final String USER = "comment email enable expire firstname lastname groups keys";
    private static final String TOKEN = "comment expire privsep";
    private static final String REALM =
            "comment default tfa server1 server2 port mode verify capath base_dn user_attr bind_dn domain password";
    private static final String ACL = "roles users groups tokens propagate";
    private static final String TOKEN_PATH = "access/users/{userid}/token/{tokenid}";

    static final List<PveumCommand> ALL = List.of(
            of("user list", "", Verb.GET, "access/users", "enabled full", "List the users."),
            of("user add", "userid", Verb.CREATE, "access/users", USER + " password", "Create a user."),
            of("user modify", "userid", Verb.SET, "access/users/{userid}", USER + " append", "Change a user."),
            of("user delete", "userid", Verb.DELETE, "access/users/{userid}", "", "Delete a user."),
            of(
                    "user permissions",
                    "userid?",
                    Verb.GET,
                    "access/permissions",
                    "path",
                    "Show the effective privileges of a user."),
            of(
                    "user token list",
                    "userid",
                    Verb.GET,
                    "access/users/{userid}/token",
                    "",
                    "List the API tokens of a user."),
            of(
                    "user token add",
                    "userid tokenid",
                    Verb.CREATE,
                    TOKEN_PATH,
                    TOKEN,
                    "Create an API token and print its secret, once."),
            of("user token modify", "userid tokenid", Verb.SET, TOKEN_PATH, TOKEN, "Change an API token."),
            of("user token delete", "userid tokenid", Verb.DELETE, TOKEN_PATH, "", "Delete an API token."),
            of(
                    "user token permissions",
                    "userid tokenid",
                    Verb.GET,
                    "access/permissions",
                    "path",
                    "Show the effective privileges of an API token."),
            of(
                    "user tfa list",
                    "userid?",
                    Verb.GET,
                    "access/tfa/{userid}",
                    "",
                    "List the second factors of one user or of all users."),
            of(
                    "user tfa delete",
                    "userid",
                    Verb.DELETE,
                    "access/tfa/{userid}",
                    "id",
                    "Delete one second factor of a user, or all of them."),
            of(
                    "user tfa unlock",
                    "userid",
                    Verb.SET,
                    "access/users/{userid}/unlock-tfa",
                    "",
                    "Unlock the second factors of a user after too many failures."),
            of("group list", "", Verb.GET, "access/groups", "", "List the groups."),
            of("group add", "groupid", Verb.CREATE, "access/groups", "comment", "Create a group."),
            of("group modify", "groupid", Verb.SET, "access/groups/{groupid}", "comment", "Change a group."),
            of("group delete", "groupid", Verb.DELETE, "access/groups/{groupid}", "", "Delete a group."),
            of("role list", "", Verb.GET, "access/roles", "", "List the roles."),
            of("role add", "roleid", Verb.CREATE, "access/roles", "privs", "Create a role."),
            of("role modify", "roleid", Verb.SET, "access/roles/{roleid}", "privs append", "Change a role."),
            of("role delete", "roleid", Verb.DELETE, "access/roles/{roleid}", "", "Delete a role."),
            of("realm list", "", Verb.GET, "access/domains", "", "List the realms."),
            of("realm add", "realm", Verb.CREATE, "access/domains", "type " + REALM, "Create a realm."),
            of(
                    "realm modify",
                    "realm",
                    Verb.SET,
                    "access/domains/{realm}",
                    REALM + " delete digest",
                    "Change a realm."),
            of("realm delete", "realm", Verb.DELETE, "access/domains/{realm}", "", "Delete a realm."),
            of("pool list", "", Verb.GET, "pools", "poolid", "List the pools."),
            of("pool add", "poolid", Verb.CREATE, "pools", "comment", "Create a pool."),
            of(
                    "pool modify",
                    "poolid",
                    Verb.SET,
                    "pools",
                    "comment vms storage delete allow-move",
                    "Change a pool or its members."),
            of("pool delete", "poolid", Verb.DELETE, "pools", "", "Delete an empty pool."),
            of("acl list", "", Verb.GET, "access/acl", "", "List the ACL entries."),
            of("acl modify", "path", Verb.SET, "access/acl", ACL, "Grant roles on a path."),
            of("acl delete", "path", Verb.SET, "access/acl", ACL, "Revoke roles on a path."),
            of(
                    "passwd",
                    "userid",
                    Verb.SET,
                    "access/password",
                    "",
                    "Set a user's password from a prompt or standard input."));

    private static PveumCommand of(
            String name, String arguments, Verb verb, String path, String options, String summary) {
        return new PveumCommand(split(name), split(arguments), verb, path, split(options), summary);
    }

    static List<String> split(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
    }

    String name() {
        return String.join(" ", words);
    }
}
