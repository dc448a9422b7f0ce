package org.quorate.spi.history;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A whiteboard service that is told each step of this node's tree, the first time with {@link TreeStep.Found}. Should have the property
 * {@link org.quorate.tree.Prompt#PROPERTY}.
 */
@ConsumerType
public interface TreeRecorder {
    /** Called on the apply thread in order of the steps; must return at once. */
    void recorded(TreeStep step);

    /**
     * Called before the first step; must return at once.
     *
     * @param requestTree requests another {@link TreeStep.Found}, for a recorder that has lost its data. Any thread may
     *     run it, and it does not block.
     */
    default void attached(Runnable requestTree) {}
}
