package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Path;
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

    private QuorumQuestion() {}

    /**
     * Returns the statement to run, which has {@code --yes} if the operator has confirmed it. Any other statement, and
     * any statement without a terminal, is returned unchanged.
     *
     * @throws StartException if the operator declines, or the node does not answer
     */
    static String confirmed(Path home, String statement) throws StartException {
        var action = action(statement);
        if (action.isEmpty() || !TerminalPrompts.hasTerminal()) {
            return statement;
        }
        var impact = CommandClient.ask(home, "quorum:impact " + action.get());
        if (impact.exitCode() != DANGEROUS) {
            return statement;
        }
        System.err.print(impact.output());
        try {
            if (!new TerminalPrompts().confirm("Continue?")) {
                throw StartException.environment("cancelled; nothing was changed");
            }
        } catch (IOException e) {
            throw StartException.environment("cannot read the answer: " + e.getMessage() + "; nothing was changed");
        }
        return statement.strip() + " --yes";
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
