package org.quorate.rename;

import java.util.List;
import org.quorate.spi.rename.NodeRename;

/** The ring members that can take part in a rename. */
interface Members {
    /** What a member is asked to do. The order is part of the messages. */
    enum Step {
        /** List the changes and the obstacles. */
        PLAN,
        /** Suspend or resume the services and take the node's name, as the record demands. */
        FOLLOW,
        /** Change the references. */
        APPLY
    }

    /** Returns the node IDs in ascending order. */
    List<Integer> ids();

    /** Blocks until a member has performed the step. A missing reply becomes a problem in the report. */
    Report ask(int nodeId, Step step, NodeRename names) throws InterruptedException;
}
