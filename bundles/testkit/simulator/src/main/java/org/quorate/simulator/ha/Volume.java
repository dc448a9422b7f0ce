package org.quorate.simulator.ha;

import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.node.SimulatedNode;

/** The copy of the cluster file system that a node's process works on. */
sealed interface Volume {
    /** Returns what readers see. */
    Tree tree();

    /** Submits a change; {@code done} receives its error, at once or later. It is not called if the process ends first. */
    void submit(Change change, Consumer<Optional<Errno>> done);

    /** The replica of a cluster member. */
    record Replicated(SimulatedNode node) implements Volume {
        @Override
        public Tree tree() {
            var replica = node.tree().replica();
            return replica == null ? Tree.empty() : replica.tree();
        }

        @Override
        public void submit(Change change, Consumer<Optional<Errno>> done) {
            node.tree().ask(change, done);
            node.afterRequest();
        }
    }

    /** The copy of a separated node. It is discarded when the node joins the cluster again. */
    final class Separated implements Volume {
        private Tree tree;

        Separated(Tree tree) {
            this.tree = tree;
        }

        @Override
        public Tree tree() {
            return tree;
        }

        @Override
        public void submit(Change change, Consumer<Optional<Errno>> done) {
            var applied = tree.apply(change, 0, 0);
            tree = applied.after();
            done.accept(Optional.ofNullable(applied.error()));
        }
    }
}
