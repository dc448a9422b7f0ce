package org.quorate.spi.history;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A whiteboard service that receives each step of this node's replica, starting with {@link TreeStep.Found}.
 */
@ConsumerType
public interface TreeRecorder {
    /**
     * Receives a step. Called in order; must not block. A plugin's recorder has a thread of its own. If it falls too far
     * behind, it misses steps and then receives another {@link TreeStep.Found}.
     */
    void recorded(TreeStep step);

    /**
     * Called before the first step; must not block.
     *
     * @param requestTree requests another {@link TreeStep.Found}, for a recorder that has lost its data. Any thread may
     *     run it, and it does not block.
     */
    default void attached(Runnable requestTree) {}
}
