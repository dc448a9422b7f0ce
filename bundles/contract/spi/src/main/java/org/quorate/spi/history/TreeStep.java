package org.quorate.spi.history;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.tree.Author;

/** What happened to the tree of this node. */
public sealed interface TreeStep {
    /** The tree from then on. */
    TreeVersion after();

    /**
     * The tree as it is when the recorder comes. What led to it was not told.
     *
     * @param entries all but the root, in any order, each time it is asked
     * @param alone whether this process has made changes of it that no other node has made, too
     */
    record Found(TreeVersion after, Supplier<Stream<PlacedEntry>> entries, boolean alone) implements TreeStep {}

    /**
     * One change was made.
     *
     * @param put entries that are new, changed or at another path
     * @param removed entries that left their path to nobody, as they were
     * @param alone whether no other node has made it, too
     * @param author who asked for it, known on that node alone
     */
    record Made(
            TreeVersion after, List<PlacedEntry> put, List<PlacedEntry> removed, boolean alone, Optional<Author> author)
            implements TreeStep {}

    /**
     * The tree of other nodes replaced this one as a whole.
     *
     * @param put entries that are new, changed or at another path
     * @param removed entries that left their path to nobody, as they were
     * @param diverged whether the tree before is certainly none that the others once had
     */
    record TakenOver(TreeVersion after, List<PlacedEntry> put, List<PlacedEntry> removed, boolean diverged)
            implements TreeStep {}

    /** Other nodes have the tree as it is: what was made alone until now is not alone any more. */
    record Shared(TreeVersion after) implements TreeStep {}
}
