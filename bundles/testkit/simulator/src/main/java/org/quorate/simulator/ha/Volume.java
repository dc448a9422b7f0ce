package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.TreeException;

/** Access to a copy of the cluster file system. */
interface Volume {
    /** Returns what readers see. */
    Tree tree();

    /** Submits the changes together, and reports the result of the last one. */
    void submit(List<Change> changes, Writes.Done done);

    /** Begins a write, blocks until it has ended, and returns its error. The default suits writes that take no time. */
    default Optional<Errno> await(Consumer<Writes.Done> write) throws InterruptedException {
        var results = new ArrayList<Optional<Errno>>();
        write.accept(results::add);
        return results.getFirst();
    }

    /** Can refuse a write of the HA logic. The content is empty for a removal. */
    default void admit(Optional<Object> content) throws TreeException {}

    /** A copy that is not replicated. */
    final class Local implements Volume {
        private Tree tree;

        Local(Tree tree) {
            this.tree = tree;
        }

        @Override
        public Tree tree() {
            return tree;
        }

        Optional<Errno> apply(Change change) {
            var applied = tree.apply(change, 0, 0);
            tree = applied.after();
            return Optional.ofNullable(applied.error());
        }

        @Override
        public void submit(List<Change> changes, Writes.Done done) {
            done.accept(changes.stream().map(this::apply).toList().getLast());
        }
    }
}
