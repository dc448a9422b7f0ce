package org.quorate.shell.command;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.Nullable;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.command.CommandFailedException;

/** Shows what a command will do to the quorum, and asks at a terminal if that is dangerous. */
public final class QuorumGuard {
    /** The description of the flag {@code --yes}. */
    static final String YES = "proceed without the warning and the question about the quorum";

    private static final System.Logger LOG = System.getLogger(QuorumGuard.class.getName());

    private QuorumGuard() {}

    /**
     * Returns if the command may proceed. Without an advisor it always may, so that a damaged node can be stopped.
     *
     * @param confirmed whether the operator has already accepted the impact
     * @throws CommandFailedException if the operator declines
     */
    public static void check(
            CommandSession session,
            @Nullable QuorumAdvisor advisor,
            boolean confirmed,
            Function<QuorumAdvisor, Impact> action)
            throws CommandFailedException {
        var impact = advisor == null ? Impact.NONE : action.apply(advisor);
        if (!confirmed && session.get(Operator.VARIABLE) instanceof Operator operator) {
            lines(impact).forEach(operator::warn);
            if (impact.dangerous() && !operator.confirm("Continue?")) {
                throw new CommandFailedException("cancelled; nothing was changed");
            }
        }
        if (impact.dangerous()) {
            LOG.log(Level.WARNING, "a command proceeds despite a warning: {0}", String.join(" ", impact.lines()));
        }
    }

    static List<String> lines(Impact impact) {
        return IntStream.range(0, impact.lines().size())
                .mapToObj(i -> (i == 0 && impact.dangerous() ? "WARNING: " : "")
                        + impact.lines().get(i))
                .toList();
    }
}
