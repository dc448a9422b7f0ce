package org.quorate.spi.rename;

import java.io.IOException;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.tree.TreeException;

/**
 * Keeps a bundle's references to a node valid when {@code quorate cluster rename} changes its name. Register it as a service.
 *
 * <p>Every member calls its own services, one call at a time. Any call may be repeated, also after a restart. A call that throws or takes more
 * than 60 s fails. That prevents a rename which is not committed yet, and delays a committed one until a later call succeeds.
 */
@ConsumerType
public interface NodeReferences {
    /**
     * Declares what must change, and what prevents the rename. Must not change anything itself, because a dry run calls it too. The node
     * also calls it for an earlier rename when the service is registered, and then applies only the local changes that it has missed.
     * Before the commit, it calls it with the names exchanged, and refuses the rename if anything refers to the new name.
     */
    void describe(NodeRename rename, RenameChanges changes) throws IOException, TreeException, InterruptedException;

    /**
     * Suspends whatever must not act while the references change. Called about once a second during a rename, which proceeds only when all
     * services are suspended. The suspension must outlast a restart of the node.
     *
     * @return what the service is waiting for; empty if it is suspended
     */
    default Optional<String> suspend(NodeRename rename) throws IOException, TreeException, InterruptedException {
        return Optional.empty();
    }

    /** Ends the suspension, if there is one. Called with quorum after a rename is complete or rolled back, and later whenever the service is registered. */
    default void resume() throws IOException, TreeException, InterruptedException {}
}
