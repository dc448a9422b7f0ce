package org.quorate.shell.command;

import java.util.function.Function;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.Nullable;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.OperationContext;

/** Presents a {@link QuorumWarning} in a shell session. */
public final class QuorumGuard {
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
        if (session.get(Operator.VARIABLE) instanceof Operator operator) {
            QuorumWarning.check(impact, confirmed, operator::warn, operator::confirm);
        } else {
            QuorumWarning.check(impact, true, _ -> {}, _ -> true);
        }
    }

    /** Does the same for an operation that takes this node out of the ring. */
    static void checkStop(OperationContext context, Services services, boolean yes) throws CommandFailedException {
        var impact = services.find(QuorumAdvisor.class).map(QuorumAdvisor::ofStopping);
        QuorumWarning.check(impact.orElse(Impact.NONE), yes, context::warn, context::confirm);
    }
}
