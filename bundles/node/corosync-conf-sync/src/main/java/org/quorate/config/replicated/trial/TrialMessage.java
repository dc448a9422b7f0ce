package org.quorate.config.replicated.trial;

import java.util.Set;

/** A message between the nodes of a trial, delivered in the ring's order. */
public sealed interface TrialMessage {
    /** Asks the participants to run a configuration. */
    record Start(Trial trial) implements TrialMessage {}

    /** Reports that the sender runs a trial. Repeated whenever a node joins. The components are those of {@link Trial}. */
    record Running(long id, long base, Set<Integer> participants) implements TrialMessage {
        /** Copies the set. */
        public Running {
            participants = Set.copyOf(participants);
        }
    }

    /** Reports that the sender does not run a trial, which ends it for all receivers. */
    record Abort(long id, String reason) implements TrialMessage {}
}
