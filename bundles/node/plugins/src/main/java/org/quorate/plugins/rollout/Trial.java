package org.quorate.plugins.rollout;

import java.util.List;
import java.util.Optional;

/**
 * An uncommitted rollout. It exists only in its coordinator's {@link Report}, so it disappears with the coordinator.
 *
 * @param target the JAR to activate; empty for a removal
 * @param update the nodes that must run the target now
 * @param restore the nodes that must confirm their return to the committed version
 */
public record Trial(
        String id, String user, String name, Optional<Artifact> target, List<Integer> update, List<Integer> restore) {
    /** Copies the lists. */
    public Trial {
        update = List.copyOf(update);
        restore = List.copyOf(restore);
    }
}
