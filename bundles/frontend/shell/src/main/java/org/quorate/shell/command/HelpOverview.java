package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.command.Table;

/** Prints the result of {@code help} with one paragraph per scope. The descriptions are only in its JSON form. */
@Component
public final class HelpOverview implements ResultRenderer {
    private static final int WIDTH = 100;
    private static final int INDENT = 13;
    private static final String HINT =
            "\nRun a command as NOUN VERB. For details, use 'help NOUN', 'help NOUN VERB' or 'help --all'.\n";

    /** A command with its scope. */
    public record Entry(String command, String description) {}

    @Override
    public Optional<String> render(Object result) {
        if (!(result instanceof List<?> list)
                || list.isEmpty()
                || !list.stream().allMatch(Entry.class::isInstance)) {
            return Optional.empty();
        }
        var text = new StringBuilder();
        scopes(list).forEach((scope, functions) -> {
            text.append(scope).repeat(' ', Math.max(0, INDENT - scope.length()));
            for (var function : functions) {
                if (text.length() - text.lastIndexOf("\n") + function.length() > WIDTH) {
                    text.append('\n').repeat(' ', INDENT);
                }
                text.append(' ').append(function);
            }
            text.append('\n');
        });
        return Optional.of(text + HINT);
    }

    /** Returns the overview of {@link Entry} objects as a table, which a terminal fits to its width. */
    public static String table(List<?> entries) {
        var table = new Table("Noun", "Verbs");
        scopes(entries).forEach((scope, functions) -> table.row(scope.replace(":", ""), String.join(" ", functions)));
        return table + HINT;
    }

    private static Map<String, List<String>> scopes(List<?> entries) {
        var scopes = new TreeMap<String, List<String>>();
        for (var entry : entries) {
            var words = ((Entry) entry).command.split(":", 2);
            scopes.computeIfAbsent(words[0] + ":", _ -> new ArrayList<>()).add(words[1]);
        }
        return scopes;
    }
}
