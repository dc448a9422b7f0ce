package org.quorate.cli.api;

import static java.util.Map.entry;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cli.Distribution;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.tree.Branch;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;
import org.quorate.operations.CommandLine;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.spi.operation.OperationException;

/** {@code pveum}: runs the declared commands of that noun, and prints their results as {@code pvesh} does. */
public final class PveumProgram {
    private static final String NAME = "pveum";
    private static final String PASSWORD = "password";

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

    /** Runs a command, as {@link NodeApi#run} does. */
    interface Node {
        JsonObject run(String command, List<String> arguments, String input) throws StartException;
    }

    private final Arguments arguments;
    private final Output output;
    private final Passwords passwords;

    PveumProgram(Arguments arguments, PrintStream out, Passwords passwords) throws StartException {
        this.arguments = arguments;
        this.output = Output.of(arguments, out);
        this.passwords = passwords;
    }

    /** Returns the commands, for help, man pages and completion. */
    public static CommandGroup group(Catalog catalog) {
        return Help.group(Branch.of(catalog, NAME), "Manage users, groups, roles, realms, pools and permissions.");
    }

    /** Runs the program and returns its exit code. */
    public static int run(List<String> line) throws StartException {
        var arguments = new Arguments(NAME, line);
        var catalog = Catalog.read(Distribution.directory());
        if (!Help.printIfRequested(arguments, words(arguments), () -> group(catalog))) {
            new PveumProgram(arguments, System.out, new Passwords.Interactive())
                    .call(catalog, NodeApi.of(NAME, arguments)::run, System.err);
        }
        return 0;
    }

    void call(Catalog catalog, Node node, PrintStream err) throws StartException {
        var rest = new ArrayList<>(words(arguments));
        var syntax = takeCommand(Branch.of(catalog, NAME), rest);
        var name = String.join(" ", syntax.words().subList(1, syntax.words().size()));
        var line = new ArrayList<>(syntax.subcommand());
        line.addAll(checkedLine(syntax, rest, "; see 'pveum help " + name + "'"));
        var input = name.equals("passwd") || arguments.options().containsKey(PASSWORD) ? passwords.read(PASSWORD) : "";
        var reply = node.run(syntax.shellName(), line, input);
        reply.getJsonArray("warnings").forEach(warning -> err.println(NAME + ": " + TextTable.cell(warning)));
        var result = reply.getOrDefault("data", JsonValue.NULL);
        output.print(
                name.endsWith(" permissions") && output.isText() ? privilegeRows(result) : result,
                FIRST_COLUMNS.getOrDefault(name, List.of()));
    }

    /** Removes the words of a command from the start of the list. */
    private CommandSyntax takeCommand(Branch branch, List<String> words) throws StartException {
        if (!branch.variants().isEmpty()) {
            return branch.variants().getFirst().syntax();
        }
        if (words.isEmpty() || !branch.verbs().contains(words.getFirst())) {
            throw arguments.error((words.isEmpty() ? "a command is missing" : "unknown command " + words.getFirst())
                    + "; valid commands are " + String.join(", ", branch.verbs()));
        }
        return takeCommand(branch.child(words.removeFirst()), words);
    }

    /** Returns the arguments for the node. Their syntax is checked here, so that a mistake is reported before a password is prompted for. */
    private List<String> checkedLine(CommandSyntax syntax, List<String> given, String help) throws StartException {
        if (given.size() > syntax.operands().size()) {
            throw arguments.error("too many arguments" + help); // not quoted, because it may be a password
        }
        var operands = new ArrayList<>(given);
        for (var omitted :
                syntax.operands().subList(given.size(), syntax.operands().size())) {
            if (omitted.required()) {
                throw arguments.error(omitted.label() + " is missing" + help);
            }
            arguments.take(omitted.name()).ifPresent(operands::add);
        }
        for (int i = 0; i < operands.size(); i++) {
            if (operands.get(i).matches("\\.{0,2}")) { // no route could address such a name
                throw arguments.error(syntax.operands().get(i).label() + " is missing or invalid" + help);
            }
        }
        var line = options(syntax);
        line.add("--");
        line.addAll(operands);
        try {
            var _ = new CommandLine(syntax, line);
        } catch (OperationException e) {
            throw arguments.error(e.errors().entrySet().stream()
                            .map(error -> "--" + error.getKey() + " " + error.getValue())
                            .findFirst()
                            .orElse(e.getMessage())
                    + help);
        }
        return line;
    }

    private List<String> options(CommandSyntax syntax) throws StartException {
        arguments.expand(
                syntax.options().stream().map(CommandSyntax.Argument::name).toList());
        arguments.refuseVisibleSecrets();
        if (syntax.options().isEmpty()) {
            arguments.refuseOptions();
        }
        var line = new ArrayList<String>();
        for (var option : arguments.options().entrySet()) {
            var name = option.getKey();
            if (option.getValue().isEmpty()
                    && syntax.options().stream()
                            .noneMatch(known -> known.isFlag() && known.name().equals(name))) {
                throw arguments.missingValue(name);
            }
            line.add("--" + name + option.getValue().map(value -> "=" + value).orElse(""));
        }
        return line;
    }

    private static List<String> words(Arguments arguments) {
        var words = arguments.words();
        for (var alias : ALIASES.entrySet()) {
            var start = List.of(alias.getKey().split(" ", -1));
            if (startsWith(words, start)) {
                return Stream.concat(
                                Stream.of(alias.getValue().split(" ", -1)),
                                words.stream().skip(start.size()))
                        .toList();
            }
        }
        return words;
    }

    private static boolean startsWith(List<String> words, List<String> start) {
        return words.size() >= start.size() && words.subList(0, start.size()).equals(start);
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
