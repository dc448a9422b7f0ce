package org.quorate.operations;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.quorum.advice.Impact;
import org.quorate.spi.command.CommandFailedException;

/** Shows what a command will do to the quorum, and asks if that is dangerous. */
public final class QuorumWarning {
    /** The description of the flag {@code --yes}. */
    public static final String YES = "proceed without the warning and the question about the quorum";

    private static final System.Logger LOG = System.getLogger(QuorumWarning.class.getName());

    private QuorumWarning() {}

    /** Returns if the operator accepts the impact, or has already confirmed it. */
    public static void check(Impact impact, boolean confirmed, Consumer<String> warn, Predicate<String> ask)
            throws CommandFailedException {
        if (!confirmed) {
            lines(impact).forEach(warn);
            if (impact.dangerous() && !ask.test("Continue?")) {
                throw new CommandFailedException("cancelled; nothing was changed");
            }
        }
        if (impact.dangerous()) {
            LOG.log(Level.WARNING, "a command proceeds despite a warning: {0}", String.join(" ", impact.lines()));
        }
    }

    /** Returns the lines for the operator. */
    public static List<String> lines(Impact impact) {
        return IntStream.range(0, impact.lines().size())
                .mapToObj(i -> (i == 0 && impact.dangerous() ? "WARNING: " : "")
                        + impact.lines().get(i))
                .toList();
    }
}
