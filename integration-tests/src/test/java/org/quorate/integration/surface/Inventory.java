package org.quorate.integration.surface;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks a distribution for its shell commands, short names, programs and routes, with their flags and parameters. */
record Inventory(ProbeCluster cluster, String node) {
    static final String FILE = "inventory.txt";

    private static final String SHORT_NAMES = "short-names.txt";
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--?[a-zA-Z][\\w-]*");

    /** The parts of {@code help COMMAND} that name flags: the usage lines, or the start of each line of a list. */
    private static final Pattern FLAG_LIST =
            Pattern.compile("(?m)^(usage: .*| {7}\\S+:\\S+ .*| {6}-\\S+(, -\\S+)*| {2}-[\\w-]+(, -[\\w-]+)*)");

    void addTo(Recording recording) throws IOException, InterruptedException {
        var shell = cluster.shell(node);
        var commands = new TreeSet<>(Shape.json(shell.output("json (${.commands})"))
                .orElseThrow()
                .asJsonArray()
                .getValuesAs(JsonString::getString));
        commands.removeIf(command -> command.contains(":__")); // internal functions for completion
        for (var command : commands) {
            var text = shell.run("help " + command, "").output();
            // The parser of declared commands also accepts -name, which their help does not repeat.
            var help =
                    FLAG_LIST.matcher(text.contains(" [OPTIONS]") ? text.replaceAll(" -(-[\\w-]+)", "$0, $1") : text);
            add(recording, Probe.SHELL + command, help.results().flatMap(part -> flags(part.group())));
        }
        recording.put(SHORT_NAMES, "short names", shortNames(shell, commands));
        ProgramFlags.of(cluster.distribution())
                .forEach((command, flags) -> add(recording, Probe.PROGRAM + command, flags.stream()));
        var openapi = Shape.json(cluster.get(node, "/openapi").output()).orElseThrow();
        new TreeMap<>(openapi.asJsonObject().getJsonObject("paths"))
                .forEach((path, methods) -> new TreeMap<>(methods.asJsonObject())
                        .forEach((method, operation) -> add(
                                recording,
                                method.toUpperCase(Locale.ROOT) + " " + path,
                                parameters(operation.asJsonObject()))));
    }

    static Stream<String> flags(String text) {
        return FLAG.matcher(text).results().map(MatchResult::group);
    }

    private static void add(Recording recording, String subject, Stream<String> names) {
        var facts = new TreeMap<String, String>();
        names.forEach(name -> facts.put(name, ""));
        recording.put(FILE, subject, facts);
    }

    /** Finds the scoped command whose function is the one that the session resolves a short name to. */
    private static Map<String, String> shortNames(ShellClient shell, Set<String> commands) throws IOException {
        var meanings = new TreeMap<String, String>();
        for (var command : commands) {
            var name = command.substring(command.indexOf(':') + 1);
            // The flag (P) looks a name up in the session, as Gogo does to run a command.
            var output = shell.output("a = '*:%s'; b = '%s'; echo \"${(P)a}\" \"${(P)b}\"".formatted(name, command));
            var functions = List.of(output.strip().lines().toList().getLast().split(" "));
            if (functions.getFirst().equals(functions.getLast())) {
                meanings.put(name, command);
            }
        }
        return meanings;
    }

    private static Stream<String> parameters(JsonObject operation) {
        var query = operation.getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().stream()
                .map(JsonValue::asJsonObject)
                .filter(parameter -> !parameter.getString("in").equals("path"))
                .map(parameter -> parameter.getString("name"));
        var body = member(member(operation, "requestBody"), "content").values().stream()
                .flatMap(content -> member(member(content.asJsonObject(), "schema"), "properties").keySet().stream());
        return Stream.concat(query, body);
    }

    private static JsonObject member(JsonObject object, String name) {
        return object.getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
    }
}
