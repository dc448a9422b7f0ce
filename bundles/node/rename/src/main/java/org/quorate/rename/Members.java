package org.quorate.rename;

import org.quorate.spi.rename.NodeRename;

/** Sends the steps of a rename to the ring members. */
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

    /** Blocks until a member has performed the step. A missing reply becomes a problem in the report. */
    Report ask(int nodeId, Step step, NodeRename names) throws InterruptedException;
}
