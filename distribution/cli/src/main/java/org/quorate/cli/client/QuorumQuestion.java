package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.launcher.StartException;

/** Asks at a terminal before a command that endangers the quorum. The node cannot ask, because it runs such a command as a script. */
final class QuorumQuestion {
    /** The exit code of {@code quorum:impact} for a dangerous action. */
    private static final int DANGEROUS = 2;

    private static final Pattern STOP = Pattern.compile("node:(stop|restart)");
    private static final Pattern CHANGE =
            Pattern.compile("(?:pvecm:)?((?:expected|delnode)\\s+(?:'[^']*'|\\w[\\w.-]*))");
    private static final Pattern TOOL_OPTION = Pattern.compile("(?:^| )-[a-zA-Z]*([ev]) ?([0-9]+)");

    private QuorumQuestion() {}

    /**
     * Returns the statement to run, which has {@code --yes} if the operator has confirmed it. Any other statement, and
     * any statement without a terminal, is returned unchanged.
     *
     * @throws StartException if the operator declines, or the node does not answer
     */
    static String confirmed(Path home, String statement) throws StartException {
        return ask(home, action(statement)) ? statement.strip() + " --yes" : statement;
    }

    /**
     * Asks before {@code corosync-quorumtool} changes votes.
     *
     * @throws StartException if the operator declines, or the node does not answer
     */
    static void confirmTool(Path home, List<String> arguments) throws StartException {
        var _ = ask(home, toolAction(arguments));
    }

    /** Returns whether the operator was asked. */
    private static boolean ask(Path home, Optional<String> action) throws StartException {
        if (action.isEmpty() || !TerminalPrompts.hasTerminal()) {
            return false;
        }
        var impact = CommandClient.ask(home, "quorum:impact " + action.get());
        if (impact.exitCode() != DANGEROUS) {
            return false;
        }
        System.err.print(impact.output());
        try {
            if (!new TerminalPrompts().confirm("Continue?")) {
                throw StartException.environment("cancelled; nothing was changed");
            }
        } catch (IOException e) {
            throw StartException.environment("cannot read the answer: " + e.getMessage() + "; nothing was changed");
        }
        return true;
    }

    /** Returns the arguments of {@code quorum:impact} for the options {@code -e} and {@code -v}. */
    static Optional<String> toolAction(List<String> arguments) {
        var option = TOOL_OPTION.matcher(String.join(" ", arguments));
        return option.find()
                ? Optional.of(option.group(1).equals("e") ? "expected " + option.group(2) : "votes")
                : Optional.empty();
    }

    /** Returns the arguments of {@code quorum:impact} for a single statement that can endanger the quorum. */
    static Optional<String> action(String statement) {
        var change = CHANGE.matcher(statement.strip());
        return change.matches()
                ? Optional.of(change.group(1))
                : Optional.of("stop")
                        .filter(_ -> STOP.matcher(statement.strip()).matches());
    }
}
