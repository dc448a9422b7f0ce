package org.quorate.cli.api;

import static java.util.Map.entry;

import jakarta.json.Json;
import jakarta.json.JsonValue;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cli.options.CommandGroup;
import org.quorate.launcher.StartException;

/** {@code pveum}: maps the commands of {@link PveumCommand#ALL} to requests. */
public final class PveumProgram {
    private static final String NAME = "pveum";

    /** Other spellings that scripts use. */
    private static final Map<String, String> ALIASES = Map.ofEntries(
            entry("useradd", "user add"),
            entry("usermod", "user modify"),
            entry("userdel", "user delete"),
            entry("groupadd", "group add"),
            entry("groupmod", "group modify"),
            entry("groupdel", "group delete"),
            entry("roleadd", "role add"),
            entry("rolemod", "role modify"),
            entry("roledel", "role delete"),
            entry("aclmod", "acl modify"),
            entry("acldel", "acl delete"),
            entry("user token remove", "user token delete"));

    private static final Map<String, List<String>> FIRST_COLUMNS = Map.of(
            "user list", List.of("userid"),
            "user token list", List.of("tokenid"),
            "user tfa list", List.of("userid", "id"),
            "group list", List.of("groupid"),
            "role list", List.of("roleid"),
            "realm list", List.of("realm"),
            "pool list", List.of("poolid"));

    private PveumProgram() {}

    /** Returns the commands, for help, man pages and completion. */
    public static CommandGroup group() {
        return PveumHelp.group();
    }

    /** Runs the program and returns its exit code. */
    public static int run(List<String> line) throws StartException {
        var arguments = new Arguments(NAME, line);
        if (!Help.printIfRequested(arguments, words(arguments), PveumProgram::group)) {
            run(Session.open(NAME, arguments), System.err);
        }
        return 0;
    }

    private static List<String> words(Arguments arguments) {
        var words = arguments.words();
        for (var alias : ALIASES.entrySet()) {
            var start = PveumCommand.split(alias.getKey());
            if (startsWith(words, start)) {
                return Stream.concat(
                                PveumCommand.split(alias.getValue()).stream(),
                                words.stream().skip(start.size()))
                        .toList();
            }
        }
        return words;
    }

    private static boolean startsWith(List<String> words, List<String> start) {
        return words.size() >= start.size() && words.subList(0, start.size()).equals(start);
    }

    static void run(Session session, PrintStream err) throws StartException {
        var arguments = session.arguments();
        var words = words(arguments);
        var command = PveumCommand.ALL.stream()
                .filter(candidate -> startsWith(words, candidate.words()))
                .findFirst()
                .orElseThrow(() -> unknown(arguments, words));
        arguments.expand(command.options());
        var values = bind(arguments, command, words.subList(command.words().size(), words.size()));
        var path = new ArrayList<String>();
        for (var segment : Routes.split(command.path())) {
            Optional.ofNullable(
                            Routes.isVariable(segment)
                                    ? values.remove(segment.substring(1, segment.length() - 1))
                                    : segment)
                    .ifPresent(path::add);
        }
        switch (command.name()) {
            case "acl delete" -> values.put("delete", "1");
            case "user token permissions" ->
                values.put("userid", values.get("userid") + "!" + values.remove("tokenid"));
            case "passwd" -> {
                arguments.refuseOptions();
                values.put("password", session.passwords().read("password"));
            }
            default -> {}
        }
        List<String> warnings = switch (command.name()) {
            case "acl modify" -> AclWarnings.ofGrant(session, values.getOrDefault("path", ""));
            case "acl delete" -> AclWarnings.ofRevocation(session, values.getOrDefault("path", ""));
            default -> List.of();
        };
        var result = command.name().equals("user tfa delete")
                ? deleteFactors(session, path)
                : session.call(command.verb(), path, values);
        warnings.forEach(warning -> err.println(NAME + ": warning: " + warning));
        if (command.name().endsWith(" permissions") && session.output().isText()) {
            result = privilegeRows(result);
        }
        session.output().print(result, FIRST_COLUMNS.getOrDefault(command.name(), List.of()));
    }

    /** Names the commands that can follow the longest valid start of the words. */
    private static StartException unknown(Arguments arguments, List<String> words) {
        for (int length = words.size(); ; length--) {
            var start = words.subList(0, length);
            var next = PveumCommand.ALL.stream()
                    .filter(command -> startsWith(command.words(), start))
                    .map(command -> command.words().get(start.size()))
                    .distinct()
                    .toList();
            if (!next.isEmpty()) {
                return arguments.error(
                        (length < words.size() ? "unknown command " + words.get(length) : "a command is missing")
                                + "; valid commands are " + String.join(", ", next));
            }
        }
    }

    private static Map<String, String> bind(Arguments arguments, PveumCommand command, List<String> given)
            throws StartException {
        var names = command.arguments();
        var help = "; see 'pveum help " + command.name() + "'";
        if (given.size() > names.size()) {
            throw arguments.error("too many arguments" + help); // not quoted, because it may be a password
        }
        var values = new LinkedHashMap<String, String>();
        for (int i = 0; i < names.size(); i++) {
            var name = names.get(i).replace("?", "");
            if (i >= given.size() && !name.equals(names.get(i))) {
                continue;
            }
            // As a path segment, an empty name or dots would address another object.
            if (i >= given.size() || given.get(i).matches("\\.{0,2}")) {
                throw arguments.error(name.toUpperCase(Locale.ROOT) + " is missing or invalid" + help);
            }
            values.put(name, given.get(i));
        }
        return values;
    }

    private static JsonValue deleteFactors(Session session, List<String> user) throws StartException {
        var only = session.arguments().take("id");
        session.arguments().refuseOptions();
        var ids = only.isPresent()
                ? List.of(only.get())
                : session.api().call(Verb.GET, user, Map.of()).asJsonArray().stream()
                        .map(factor -> factor.asJsonObject().getString("id"))
                        .toList();
        for (var id : ids) {
            session.api()
                    .call(
                            Verb.DELETE,
                            Stream.concat(user.stream(), Stream.of(id)).toList(),
                            Map.of());
        }
        return JsonValue.NULL;
    }

    private static JsonValue privilegeRows(JsonValue permissions) {
        var rows = Json.createArrayBuilder();
        new TreeMap<>(permissions.asJsonObject())
                .forEach((path, privileges) -> new TreeMap<>(privileges.asJsonObject())
                        .forEach((privilege, propagate) -> rows.add(Json.createObjectBuilder()
                                .add("path", path)
                                .add("privilege", privilege)
                                .add("propagate", propagate))));
        return rows.build();
    }
}
