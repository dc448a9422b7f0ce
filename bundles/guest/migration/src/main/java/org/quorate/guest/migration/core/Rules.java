package org.quorate.guest.migration.core;

import static org.quorate.guest.migration.core.Decision.enter;
import static org.quorate.guest.migration.core.Step.DROP_REPLICAS;
import static org.quorate.guest.migration.core.Step.FREE;
import static org.quorate.guest.migration.core.Step.KEEP;
import static org.quorate.guest.migration.core.Step.RESTORE_REPLICAS;
import static org.quorate.guest.migration.core.Step.RESUME;
import static org.quorate.guest.migration.core.Step.RETAIN_REPLICAS;
import static org.quorate.guest.migration.core.Step.SALVAGE;
import static org.quorate.guest.migration.core.Step.START;
import static org.quorate.guest.migration.core.Step.STOP;
import static org.quorate.guest.migration.core.Step.UNLOCK;

import java.util.Optional;
import org.quorate.guest.migration.core.Facts.Owner;

/** The decisions of the source and the target. {@code docs/design/guest-migration.md} gives the reasons. */
public final class Rules {
    private Rules() {}

    /** Decides for a source that has failed, and knows that it sent no rename or that the rename was refused. Needs no quorum. */
    public static Decision sourceFailed() {
        return enter(Phase.ROLLING_BACK, RESUME);
    }

    /**
     * Decides for a target whose connection has ended before the commit arrived.
     *
     * @param voted whether it may have reported that it has the complete guest
     * @return empty if the rename can still happen
     */
    public static Optional<Decision> targetDisconnected(boolean voted) {
        return voted ? Optional.empty() : Optional.of(enter(Phase.DISCARDING));
    }

    /**
     * Returns whether a target that has received the commit may resume before it records {@link Phase#ADOPTING}. With copies it may not: a
     * crash could otherwise discard disks that the guest has written to.
     */
    public static boolean resumesBeforeRecording(boolean hasCopies) {
        return !hasCopies;
    }

    /** Decides for a migration that no longer transfers anything. Returns empty if the node must wait and observe again. */
    public static Optional<Decision> next(Phase phase, Facts facts) {
        if (phase.needsConfiguration() && facts.owner() == Owner.UNKNOWN) {
            return Optional.empty();
        }
        boolean owns = facts.owner() == Owner.SELF;
        return switch (phase) {
            case PREPARING -> Optional.of(enter(Phase.ROLLING_BACK));
            case COMMITTING -> Optional.of(committing(facts));
            case ROLLING_BACK ->
                Optional.of(owns ? enter(Phase.FINISHED, RESUME, UNLOCK, START) : enter(Phase.FINISHED, STOP, KEEP));
            case MOVED -> moved(facts);
            case RECEIVING -> Optional.of(enter(Phase.DISCARDING));
            case PREPARED -> prepared(facts);
            case ADOPTING ->
                Optional.of(
                        owns
                                ? enter(Phase.ADOPTED, RESUME, UNLOCK, START, DROP_REPLICAS)
                                : enter(Phase.ADOPTED, STOP, DROP_REPLICAS));
            case ADOPTED -> facts.answer().isOver() ? Optional.of(enter(Phase.FINISHED)) : Optional.empty();
            // A running guest is not the incoming process: HA or an operator has started it here.
            case DISCARDING ->
                Optional.of(facts.running() ? enter(Phase.DISCARDED) : enter(Phase.DISCARDED, STOP, FREE));
            case DISCARDED -> Optional.of(enter(Phase.FINISHED, RESTORE_REPLICAS));
            case FINISHED -> Optional.empty();
        };
    }

    private static Decision committing(Facts facts) {
        if (facts.owner() != Owner.SELF) {
            return enter(Phase.MOVED, STOP);
        }
        // A changed file may have left and returned. The guest may then have run elsewhere, which outdates the paused
        // memory.
        return facts.expected() || facts.running() ? enter(Phase.ROLLING_BACK) : enter(Phase.ROLLING_BACK, STOP);
    }

    private static Optional<Decision> moved(Facts facts) {
        if (facts.owner() == Owner.SELF) {
            return Optional.of(enter(Phase.FINISHED, KEEP));
        }
        return switch (facts.answer()) {
            case PENDING -> Optional.empty();
            case ADOPTED -> Optional.of(enter(Phase.FINISHED, FREE, RETAIN_REPLICAS));
            case GONE, REMOVED -> Optional.of(enter(Phase.FINISHED, KEEP));
        };
    }

    private static Optional<Decision> prepared(Facts facts) {
        if (facts.owner() == Owner.SELF) {
            if (facts.answer() == Answer.GONE) {
                return Optional.of(enter(Phase.DISCARDING));
            }
            return Optional.of(facts.expected() ? enter(Phase.ADOPTING) : enter(Phase.DISCARDING, SALVAGE));
        }
        if (facts.answer() == Answer.REMOVED) {
            return Optional.of(enter(Phase.DISCARDING, STOP, SALVAGE));
        }
        boolean canRename = facts.owner() == Owner.PEER && facts.answer() != Answer.GONE;
        return canRename ? Optional.empty() : Optional.of(enter(Phase.DISCARDING, STOP));
    }
}
