package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.control.Partition.Trait;
import org.quorate.ha.manager.Place;
import org.quorate.tree.TreeException;

/**
 * Detects HA files that belong to another cluster. A separated node keeps a copy of the cluster file system and is quorate alone, while
 * the old cluster goes on running the services. HA stays suspended on such a copy until the operator adopts the services.
 */
final class Ownership {
    private final HaStore store;
    private final Ports.Host host;

    /** Whether this process has managed these files; changes of the node list since then were made in the running cluster. */
    private boolean managed;

    private volatile String problem = "";

    Ownership(Ports ports) {
        this.store = ports.store();
        this.host = ports.host();
    }

    /** Returns whether this cluster may act on the files, and records their owner if necessary. */
    boolean check(Partition partition) throws TreeException, InterruptedException {
        var stored = store.owner();
        var owner = stored.orElseGet(() -> infer(partition));
        boolean ours = isOurs(owner, partition);
        // Local mode may be a repair after which the node rejoins its cluster, so the mark is not set there.
        var next = ours ? owner : new Owner(owner.nodes(), owner.separated() || !partition.has(Trait.STANDALONE));
        report(ours ? "" : explain(owner));
        managed = ours;
        if (!stored.equals(Optional.of(next))) {
            store.write(next);
        }
        return ours;
    }

    private boolean isOurs(Owner owner, Partition partition) {
        long remaining =
                owner.nodes().stream().filter(partition.names()::contains).count();
        return !owner.separated() && (managed || 2 * remaining > owner.nodes().size());
    }

    /** Release 0.1.0 recorded no owner. A node that is alone then recognises a cluster's files by the traces of other nodes. */
    private Owner infer(Partition partition) {
        var nodes = new TreeSet<>(partition.names());
        if (nodes.size() == 1 && !store.master().isEmpty()) {
            nodes.add(store.master());
            store.claims().values().forEach(claims -> claims.forEach(claim -> nodes.add(claim.node())));
            store.nodeDirectories().stream()
                    .filter(node -> store.node(node).isPresent())
                    .forEach(nodes::add);
        }
        return new Owner(nodes, false);
    }

    private static String explain(Owner owner) {
        return "HA is suspended: the services belong to the cluster of " + String.join(", ", owner.nodes())
                + ", from which this node was separated, and may be running there. Nothing is started, stopped or monitored here."
                + " Use 'quorate ha remove' for each service that stays with that cluster, then run 'quorate ha adopt' to take over the rest";
    }

    private void report(String next) {
        if (!next.isEmpty() && !next.equals(problem)) {
            host.log(Level.WARNING, next);
        }
        problem = next;
    }

    /** Follows a change of the node list. Only the master calls this, so that nodes with different lists do not alternate. */
    void record(Partition partition) throws TreeException, InterruptedException {
        var owner = new Owner(partition.names(), false);
        if (!store.owner().equals(Optional.of(owner))) {
            store.write(owner);
        }
    }

    /** Removes the record when there are no services, so that the next service belongs to whichever cluster adds it. */
    void release() throws TreeException, InterruptedException {
        problem = "";
        if (store.owner().isPresent()) {
            store.removeOwner();
        }
    }

    /** Takes over the files: removes the claims of nodes outside this cluster, then records the new owner. Any thread. */
    void adopt(Set<String> nodes) throws TreeException, InterruptedException {
        for (var service : store.claims().entrySet()) {
            for (var claim : service.getValue()) {
                if (!nodes.contains(claim.node())) {
                    store.release(service.getKey(), new Place(claim.node(), claim.boot()));
                }
            }
        }
        store.write(new Owner(nodes, false));
    }

    /** Returns why HA is suspended; empty if it is not. Any thread. */
    String problem() {
        return problem;
    }
}
