package org.quorate.cli.api;

import static java.util.Map.entry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.quorate.cli.options.CommandGroup;
import picocli.CommandLine.Model.CommandSpec;

/** Builds the help of {@code pveum} from its table of commands. */
final class PveumHelp {
    private static final Map<String, String> GROUPS = Map.of(
            "user", "Manage users.",
            "token", "Manage API tokens.",
            "tfa", "Manage second factors.",
            "group", "Manage groups.",
            "role", "Manage roles.",
            "realm", "Manage authentication realms.",
            "pool", "Manage pools.",
            "acl", "Manage the access control list.");

    private static final Map<String, String> DESCRIPTIONS = Map.ofEntries(
            entry("userid", "User ID, such as joe@pve."),
            entry("tokenid", "Name of the API token."),
            entry("groupid", "Name of the group."),
            entry("roleid", "Name of the role."),
            entry("realm", "Name of the realm."),
            entry("poolid", "Name of the pool."),
            entry("path", "ACL path, such as /vms/100."),
            entry("id", "ID of the second factor."),
            entry("comment", "A comment."),
            entry("email", "Email address."),
            entry("enable", "0 disables the account."),
            entry("enabled", "List only enabled (1) or disabled (0) users."),
            entry("full", "1 includes groups and tokens."),
            entry("expire", "Expiry time in seconds since 1970; 0 means never."),
            entry("firstname", "First name."),
            entry("lastname", "Last name."),
            entry("keys", "Old-style secrets of second factors."),
            entry("password", "Prompt for the password, or read it from standard input."),
            entry("append", "1 adds to the existing list instead of replacing it."),
            entry("privsep", "0 gives the token all privileges of its user."),
            entry("privs", "Comma-separated privileges."),
            entry("roles", "Comma-separated roles."),
            entry("users", "Comma-separated users."),
            entry("groups", "Comma-separated groups."),
            entry("tokens", "Comma-separated API tokens, as USER!NAME."),
            entry("propagate", "0 limits the entry to the path itself."),
            entry("vms", "Comma-separated guest IDs."),
            entry("storage", "Comma-separated storages."),
            entry("allow-move", "1 moves guests out of their current pool."),
            entry("delete", "Pool: 1 removes the given members. Realm: comma-separated settings to remove."),
            entry("digest", "Refuse the change if the file no longer has this digest."),
            entry("type", "Type of the realm, such as ldap or ad."),
            entry("default", "1 preselects the realm at login."),
            entry("tfa", "type=oath requires TOTP."),
            entry("server1", "Directory server."),
            entry("server2", "Fallback directory server."),
            entry("port", "Port of the directory servers."),
            entry("mode", "ldap, ldaps or ldap+starttls."),
            entry("verify", "1 verifies the server's certificate."),
            entry("capath", "File or directory with trusted CA certificates."),
            entry("base_dn", "Base of the search for users."),
            entry("user_attr", "Attribute that holds the user name."),
            entry("bind_dn", "Account that searches for users."),
            entry("domain", "Active Directory domain."));

    private PveumHelp() {}

    static CommandGroup group() {
        return new CommandGroup(
                "pveum", "Manage users, groups, roles, realms, pools and permissions.", Help.COMMON, below(List.of()));
    }

    private static Map<String, Object> below(List<String> parent) {
        var commands = new LinkedHashMap<String, Object>();
        for (var command : PveumCommand.ALL) {
            var words = command.words();
            if (words.size() > parent.size() && words.subList(0, parent.size()).equals(parent)) {
                var path = words.subList(0, parent.size() + 1);
                commands.computeIfAbsent(
                        path.getLast(),
                        name -> path.equals(words)
                                ? spec(command)
                                : new CommandGroup(
                                        "pveum " + String.join(" ", path),
                                        Objects.requireNonNull(GROUPS.get(name)),
                                        Help.COMMON,
                                        below(path)));
            }
        }
        return commands;
    }

    private static CommandSpec spec(PveumCommand command) {
        var spec = Help.command(command.summary());
        for (var argument : command.arguments()) {
            var name = argument.replace("?", "");
            Help.addArgument(spec, name.toUpperCase(Locale.ROOT), name.equals(argument), description(name));
        }
        command.options()
                .forEach(name -> Help.addOption(spec, name, name.equals("password") ? "" : "VALUE", description(name)));
        return Help.withCommonOptions(spec);
    }

    private static String description(String name) {
        return Objects.requireNonNull(DESCRIPTIONS.get(name), name);
    }
}
