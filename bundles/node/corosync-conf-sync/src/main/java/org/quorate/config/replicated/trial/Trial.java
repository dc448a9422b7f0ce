package org.quorate.config.replicated.trial;

import java.time.Duration;
import java.util.Set;

/**
 * An unconfirmed configuration.
 *
 * @param id a random number that distinguishes attempts with the same version
 * @param base the version of the file to which the nodes revert, unsigned
 * @param version the version in the text, unsigned
 * @param window how long each node runs the text, by its own clock
 * @param participants the node IDs of the members at the start
 */
public record Trial(long id, long base, long version, Duration window, Set<Integer> participants, String text) {
    /** Copies the set. */
    public Trial {
        participants = Set.copyOf(participants);
    }
}
