package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.ResultRenderer;

/** Prints the result of {@code help} with one paragraph per scope. The descriptions are only in its JSON form. */
@Component
public final class HelpOverview implements ResultRenderer {
    private static final int WIDTH = 100;
    private static final int INDENT = 13;

    /** A command with its scope. */
    public record Entry(String command, String description) {}

    @Override
    public Optional<String> render(Object result) {
        if (!(result instanceof List<?> list)
                || list.isEmpty()
                || !list.stream().allMatch(Entry.class::isInstance)) {
            return Optional.empty();
        }
        var scopes = new TreeMap<String, List<String>>();
        for (var entry : list) {
            var words = ((Entry) entry).command.split(":", 2);
            scopes.computeIfAbsent(words[0] + ":", _ -> new ArrayList<>()).add(words[1]);
        }
        var text = new StringBuilder();
        scopes.forEach((scope, functions) -> {
            text.append(scope).repeat(' ', Math.max(0, INDENT - scope.length()));
            for (var function : functions) {
                if (text.length() - text.lastIndexOf("\n") + function.length() > WIDTH) {
                    text.append('\n').repeat(' ', INDENT);
                }
                text.append(' ').append(function);
            }
            text.append('\n');
        });
        return Optional.of(text
                + "\nRun a command as NOUN VERB. For details, use 'help NOUN', 'help NOUN VERB' or 'help --all'.\n");
    }
}
