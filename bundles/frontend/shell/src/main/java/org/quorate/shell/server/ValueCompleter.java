package org.quorate.shell.server;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandSession;
import org.jline.reader.Candidate;
import org.jline.reader.ParsedLine;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.result.Json;

/** Completes the value of one argument. A hidden command that is named after the parameter, such as {@code __node}, can supply the values. */
record ValueCompleter(CommandSession session, CommandSyntax syntax, Argument argument) {
    private static final Set<String> FILE_SCOPES = Set.of("file", "tree");
    private static final Set<String> FILE_VERBS = Set.of("mv", "rename", "restore");

    /** The scopes whose command {@code list} returns the names that their other commands take. */
    private static final Set<String> LISTED_SCOPES = Set.of("feature", "plugin", "transport");

    private static final Pattern NODE = Pattern.compile("(?s)node name.*|((name of )?the |target )?node( .*)?");

    /** Returns the candidates, given the preceding operands. */
    List<Candidate> complete(ParsedLine line, List<String> before) {
        var scope = syntax.words().getFirst();
        if (FILE_SCOPES.contains(scope)
                && (argument.name().equals("path")
                        || (FILE_VERBS.contains(syntax.words().get(1))
                                && syntax.operands().contains(argument)))) {
            session.put(Shell.VAR_COMMAND_LINE, line);
            return result("quorate:__tree") instanceof List<?> files
                    ? files.stream().map(Candidate.class::cast).toList()
                    : List.of();
        }
        return values(scope, before).stream().map(Candidate::new).toList();
    }

    private List<String> values(String scope, List<String> before) {
        if (!argument.choices().isEmpty()) {
            return argument.choices();
        }
        var kind = kind();
        if (LISTED_SCOPES.contains(scope) && List.of("name", scope).contains(kind)) {
            return listed(scope + ":list", "name");
        }
        for (var owner : List.of(scope, "complete")) {
            if (session.get(owner + ":__" + kind) instanceof GuardedCommand source) {
                return source.candidates(session, before);
            }
        }
        return kind.equals("service") ? listed("ha:list", "sid") : List.of();
    }

    private List<String> listed(String command, String field) {
        try (var reader = jakarta.json.Json.createReader(new StringReader(Json.of(result(command))))) {
            return reader.readValue() instanceof JsonArray rows
                    ? rows.getValuesAs((JsonObject row) -> row.getString(field, ""))
                    : List.of();
        }
    }

    private String kind() {
        return switch (argument.name()) {
            case "sid", "SERVICE-ID" -> "service";
            case "nodes" -> "node";
            case "nodeid" -> argument.name();
            default ->
                NODE.matcher(argument.description()).matches()
                        ? "node"
                        : argument.name().toLowerCase(Locale.ROOT);
        };
    }

    private Object result(String command) {
        try {
            return Objects.requireNonNullElse(
                    session.get(command) instanceof GuardedCommand found
                            ? found.execute(session, new ArrayList<>())
                            : null,
                    List.of());
        } catch (Exception _) {
            return List.of(); // the command reports the problem when it is run
        }
    }
}
