package org.quorate.cli.api;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;
import org.quorate.operations.OperationIndex;
import org.quorate.spi.operation.OperationException;
import picocli.CommandLine.Model.CommandSpec;

/** {@code pvesh}: calls any route of the REST API. */
public final class PveshProgram {
    private static final String NAME = "pvesh";
    private static final List<String> PREFIX = List.of("api2", "json");

    private PveshProgram() {}

    /** Returns the commands, for help, man pages and completion. */
    public static CommandGroup group() {
        var commands = new LinkedHashMap<String, Object>();
        for (var verb : Verb.values()) {
            var spec = command("Send a " + verb.method() + " request to PATH.", true);
            spec.usageMessage()
                    .description(
                            "Give the route's parameters as --NAME VALUE; 'pvesh usage PATH --verbose' lists them.");
            commands.put(verb.command(), spec);
        }
        commands.put(
                "ls",
                command(
                        "List the paths below PATH, with the flags D (has children), r (get), w (set), c (create) and d (delete).",
                        false));
        var usage = command("Show the commands and parameters of PATH.", true);
        Commands.addOption(usage, "verbose", "", "Describe every parameter.");
        Commands.addOption(usage, "command", "COMMAND", "Show only get, create, set or delete.");
        commands.put("usage", usage);
        return new CommandGroup(
                NAME,
                "Call the REST API of the local node.",
                Help.COMMON
                        + " The node needs --rest only for requests to other nodes, for login, and for the REST resources of plugins.",
                commands);
    }

    private static CommandSpec command(String summary, boolean needsPath) {
        var spec = Help.command(summary);
        Commands.addOperand(spec, "PATH", needsPath, "An API path, such as /cluster/status.");
        return Help.withCommonOptions(spec);
    }

    /** Runs the program and returns its exit code. */
    public static int run(List<String> line) throws StartException {
        var arguments = new Arguments(NAME, line);
        if (!Help.printIfRequested(arguments, arguments.words(), PveshProgram::group)) {
            run(Session.open(NAME, arguments));
        }
        return 0;
    }

    static void run(Session session) throws StartException {
        var arguments = session.arguments();
        var command = arguments.words().getFirst();
        switch (command) {
            case "ls" -> list(session, arguments.words().size() == 1 ? List.of() : path(arguments));
            case "usage" -> usage(session, path(arguments));
            default -> session.output().print(session.call(verb(arguments, command), path(arguments)), List.of("id"));
        }
    }

    private static Verb verb(Arguments arguments, String command) throws StartException {
        return Stream.of(Verb.values())
                .filter(verb -> verb.command().equals(command))
                .findFirst()
                .orElseThrow(() -> arguments.error("unknown command " + command + "; see 'pvesh help'"));
    }

    private static List<String> path(Arguments arguments) throws StartException {
        var words = arguments.words();
        if (words.size() != 2) {
            throw arguments.error(
                    words.size() < 2
                            ? "PATH is missing; 'pvesh ls /' lists the paths"
                            : "unexpected " + words.get(2) + "; give parameters as --NAME VALUE");
        }
        var path = Routes.split(words.get(1));
        return path.size() >= PREFIX.size() && path.subList(0, PREFIX.size()).equals(PREFIX)
                ? path.subList(PREFIX.size(), path.size())
                : path;
    }

    private static void list(Session session, List<String> path) throws StartException {
        session.arguments().refuseOptions();
        var routes = Routes.of(session.api());
        var children = routes.children(path);
        if (children.isEmpty() && routes.find(path).isEmpty()) {
            throw missing(path);
        }
        var names = new TreeSet<String>();
        for (var child : children) {
            names.addAll(Routes.isVariable(child) ? instances(session.api(), routes, path, child) : List.of(child));
        }
        var entries = Json.createArrayBuilder();
        var text = new StringBuilder();
        for (var name : names) {
            var flags =
                    flags(routes, Stream.concat(path.stream(), Stream.of(name)).toList());
            entries.add(Json.createObjectBuilder().add("capabilities", flags).add("name", name));
            text.append(flags).append("        ").append(name).append('\n');
        }
        if (session.output().isText()) {
            session.output().printText(text.toString());
        } else {
            session.output().print(entries.build(), List.of());
        }
    }

    /** Returns the values of a variable segment, from the list at its parent; the segment itself if there is no such list. */
    private static List<String> instances(Api api, Routes routes, List<String> parent, String variable)
            throws StartException {
        if (routes.find(parent).flatMap(route -> route.operation(Verb.GET)).isEmpty()
                || !(api.call(Verb.GET, parent, Map.of()) instanceof JsonArray list)) {
            return List.of(variable);
        }
        var names = new ArrayList<String>();
        for (var item : list) {
            var object = item instanceof JsonObject fields ? fields : JsonObject.EMPTY_JSON_OBJECT;
            names.add(Stream.of(variable.substring(1, variable.length() - 1), "id", "name", "subdir")
                    .filter(object::containsKey)
                    .findFirst()
                    .map(key -> TextTable.cell(object.getValue("/" + key)))
                    .orElse(variable));
        }
        return names;
    }

    private static String flags(Routes routes, List<String> path) {
        var flags = new StringBuilder(routes.children(path).isEmpty() ? "-" : "D");
        var route = routes.find(path);
        for (var flag : List.of(
                Map.entry(Verb.GET, 'r'),
                Map.entry(Verb.SET, 'w'),
                Map.entry(Verb.CREATE, 'c'),
                Map.entry(Verb.DELETE, 'd'))) {
            flags.append(route.flatMap(found -> found.operation(flag.getKey())).isPresent() ? flag.getValue() : '-');
        }
        return flags.toString();
    }

    private static void usage(Session session, List<String> path) throws StartException {
        var arguments = session.arguments();
        boolean verbose = arguments.takeFlag("verbose") | arguments.takeFlag("v");
        var only = arguments.take("command");
        var verbs = only.isPresent() ? List.of(verb(arguments, only.get())) : List.of(Verb.values());
        arguments.refuseOptions();
        var route = Routes.of(session.api()).find(path).orElseThrow(() -> missing(path));
        var text = new StringBuilder();
        var operations = Json.createObjectBuilder();
        for (var verb : verbs) {
            route.operation(verb).ifPresent(operation -> {
                operations.add(verb.command(), operation);
                text.append(synopsis(verb, path, route.parameters(verb)));
                if (verbose) {
                    text.append("  ")
                            .append(operation.getString("description", ""))
                            .append('\n');
                    route.parameters(verb)
                            .forEach(parameter -> text.append("  --%s <%s>\n      %s\n"
                                    .formatted(parameter.name(), parameter.type(), parameter.description())));
                }
            });
        }
        if (text.isEmpty()) {
            throw arguments.error("/" + String.join("/", path) + " has no command " + only.orElse(""));
        }
        if (session.output().isText()) {
            session.output().printText(text.toString());
        } else {
            session.output().print(operations.build(), List.of());
        }
    }

    private static String synopsis(Verb verb, List<String> path, List<Routes.Parameter> parameters) {
        var line = new StringBuilder("USAGE: pvesh " + verb.command() + " /" + String.join("/", path));
        parameters.stream()
                .filter(Routes.Parameter::required)
                .forEach(parameter -> line.append(" --%s <%s>".formatted(parameter.name(), parameter.type())));
        return line + (parameters.stream().allMatch(Routes.Parameter::required) ? "\n" : " [OPTIONS]\n");
    }

    private static StartException missing(List<String> path) {
        return StartException.environment(NAME + ": "
                + OperationIndex.INSTALLED
                        .routes()
                        .filter(route -> route.path().match(path).isPresent())
                        .findFirst()
                        .map(route ->
                                OperationException.unavailable(route.feature()).getMessage())
                        .orElse("the route /" + String.join("/", path)
                                + " does not exist; 'pvesh ls PATH' lists the paths"));
    }
}
