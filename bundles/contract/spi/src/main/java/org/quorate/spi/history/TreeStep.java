package org.quorate.spi.history;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.tree.Author;

/** An event in this node's replica of the cluster file system. */
public sealed interface TreeStep {
    /** Returns the version after the step. */
    TreeVersion after();

    /**
     * The state of the replica when the recorder is attached. Earlier steps are not reported.
     *
     * @param entries supplies all entries except the root, in any order; may be called repeatedly
     * @param alone whether this process has applied changes that no other node has applied
     */
    record Found(TreeVersion after, Supplier<Stream<PlacedEntry>> entries, boolean alone) implements TreeStep {}

    /**
     * One change was applied.
     *
     * @param put entries that were created, changed or moved
     * @param removed the previous state of entries whose path is now unused
     * @param alone whether no other node has applied the change
     * @param author the requester, known only on the originating node
     */
    record Made(
            TreeVersion after, List<PlacedEntry> put, List<PlacedEntry> removed, boolean alone, Optional<Author> author)
            implements TreeStep {}

    /**
     * Synchronization replaced the whole replica with that of other nodes.
     *
     * @param put entries that were created, changed or moved
     * @param removed the previous state of entries whose path is now unused
     * @param diverged whether the replaced state is known never to have existed on the other nodes
     */
    record TakenOver(TreeVersion after, List<PlacedEntry> put, List<PlacedEntry> removed, boolean diverged)
            implements TreeStep {}

    /** Other nodes now have the current state, including the changes that only this node had applied. */
    record Shared(TreeVersion after) implements TreeStep {}
}
