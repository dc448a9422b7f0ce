package org.quorate.access.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.UserConfig.Rule;
import org.quorate.access.operation.AccountReplies.AclEntry;
import org.quorate.access.operation.Names.AclPath;
import org.quorate.access.operation.Names.NameList;
import org.quorate.pve.formats.AclPaths;
import org.quorate.pve.formats.Spelling;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The parameters that name the ACL entries to add or remove. */
record AclEdit(
        @Field("ACL path, such as /vms/100") AclPath path,
        @Field("comma-separated roles") NameList roles,
        @Field("comma-separated users") @Default("") NameList users,
        @Field("comma-separated groups") @Default("") NameList groups,

        @Field("comma-separated API tokens, as USER!NAME") @Default("")
        NameList tokens,

        @Field("also apply to the paths below; 0 limits the entry to the path itself") @Default("1")
        boolean propagate) {

    private List<String> subjects() {
        var subjects = new ArrayList<>(users.names());
        subjects.addAll(tokens.names());
        groups.names().forEach(group -> subjects.add(UserConfig.GROUP + group));
        return subjects;
    }

    List<Rule> rules() {
        return subjects().stream()
                .flatMap(subject -> roles.names().stream().map(role -> new Rule(propagate, path.text(), subject, role)))
                .toList();
    }

    void requireExisting(UserConfig file, Set<String> builtInRoles) {
        requireKnown("users", users, file.entries(Kind.USER).keySet());
        requireKnown("tokens", tokens, file.entries(Kind.TOKEN).keySet());
        requireKnown("groups", groups, file.entries(Kind.GROUP).keySet());
        var known = new TreeSet<>(builtInRoles);
        known.addAll(file.entries(Kind.ROLE).keySet());
        requireKnown("roles", roles, known);
    }

    private static void requireKnown(String parameter, NameList given, Set<String> known) {
        for (var name : given.names()) {
            if (!known.contains(name)) {
                // Only roles are suggested: the caller may not be allowed to list users, groups or tokens.
                var hint = parameter.equals("roles") ? Spelling.hint(name, known) : "";
                throw OperationException.invalid(parameter, name + " does not exist" + hint);
            }
        }
    }

    /** Describes the parts of the change that are accepted although they have no effect. */
    List<String> warnings(UserConfig before, boolean delete, Set<String> privileges) {
        if (subjects().isEmpty()) {
            return List.of("nothing was changed; give --users, --groups or --tokens");
        }
        if (!delete) {
            return AclPaths.problem(path.normalized(), privileges)
                    .map(problem -> "path " + path.text() + " " + problem)
                    .stream()
                    .toList();
        }
        var onPath = before.rules().stream()
                .filter(rule -> rule.path().equals(path.normalized()))
                .toList();
        return rules().stream()
                .filter(rule -> onPath.stream()
                        .noneMatch(other -> other.subject().equals(rule.subject())
                                && other.role().equals(rule.role())))
                .map(AclEntry::of)
                .map(entry -> entry.type() + " " + entry.ugid() + " has no ACL entry with role " + entry.roleid()
                        + " on " + path.normalized() + ", so it was not revoked; see 'pveum acl list'")
                .toList();
    }
}
