package org.quorate.shell.server;

import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.quorate.operations.reply.ReplyText;
import org.quorate.operations.terminal.TerminalStyle;
import org.quorate.operations.terminal.Values;
import org.quorate.shell.command.HelpOverview;
import org.quorate.shell.guard.LastCommand;
import org.quorate.shell.result.JsonText;
import org.quorate.shell.result.QuorumText;
import org.quorate.spi.command.ProgramResult;

/** Decides which results get the {@link TerminalStyle}. Texts, JSON and the output of the corosync programs stay as they are. */
record TerminalText(NodeSession session, Screen screen, Supplier<Map<String, String>> nodeNames) {
    private static final String HELP = "shell:help";
    private static final Pattern FULL_NAME = Pattern.compile("(?m)^((?:usage: | {7})?[a-z][\\w-]*):(?=[a-z])");

    /** Returns the text for a result, given the one that a pipe would get. Both are empty or end with a newline. */
    String of(Object result, String plain) {
        var origin = LastCommand.of(session, result);
        var name = origin.map(last -> last.command().name()).orElse("");
        boolean builtIn = origin.filter(last -> last.command().isBuiltIn()).isPresent();
        var style = new TerminalStyle(
                screen.columns().getAsInt(),
                screen.color(),
                builtIn ? Optional.of(new Values(nodeNames.get(), ZoneId.systemDefault())) : Optional.empty());
        if (name.equals(HELP)) {
            return style.restyle(
                    result instanceof List<?> entries
                            ? HelpOverview.table(entries)
                            : FULL_NAME.matcher(plain).replaceAll("$1 "));
        }
        var value = result instanceof ProgramResult program ? program.value().orElse(plain) : result;
        if (origin.isEmpty()
                || name.startsWith("corosync:")
                || value instanceof CharSequence
                || value instanceof JsonText) {
            return plain;
        }
        if (plain.isBlank()
                || TerminalStyle.isEmptyTable(plain)
                || (value instanceof Collection<?> list && list.isEmpty() && isHeader(plain))) {
            var sentence = TerminalStyle.nothing(origin.get().description());
            return style.restyle(sentence.isEmpty() ? plain : sentence);
        }
        if (value instanceof Collection<?> list
                && list.stream().allMatch(String.class::isInstance)
                && !TerminalStyle.beginsWithTable(plain)) {
            return plain;
        }
        var lines = plain.lines().toList();
        if (builtIn
                && value instanceof Collection<?> list
                && lines.size() == list.size() + 1
                && !TerminalStyle.beginsWithTable(plain)) {
            if (isHeader(lines.getFirst())) { // the fixed columns of a Proxmox VE program
                return style.restyle(ReplyText.of(list));
            }
            if (ReplyText.handles(list) && !lines.getFirst().contains(" ")) { // one column
                return style.table(
                        lines.subList(0, 1),
                        lines.stream().skip(1).map(List::of).toList());
            }
        }
        return style.restyle(QuorumText.withNames(result).orElse(plain));
    }

    /** Distinguishes the titles of a table from a command's own sentence. */
    private static boolean isHeader(String text) {
        return text.lines().count() == 1 && text.strip().contains("  ");
    }
}
