package org.quorate.storage.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.replication.Copy.Role;

/** Records that this node owns a guest, and that its volumes are therefore the originals. The caller has reserved the guest. */
record Promotion(ReplicaStore store, Ledger ledger) {
    /** Promotes the volumes of the settings. {@code sent} are about to be copied. */
    void run(Map<String, String> settings, List<Volume> sent)
            throws IOException, StorageException, InterruptedException {
        var before = Map.copyOf(ledger.copies);
        var origin = ledger.origin;
        var divergence = Divergence.of(store, ledger);
        var used = used(settings, divergence);
        boolean replicas = used.stream().anyMatch(id -> ledger.has(id, Role.REPLICA));
        boolean originals = used.stream().anyMatch(id -> ledger.has(id, Role.ORIGINAL));
        if (!replicas && !ranElsewhere(divergence)) {
            // The guest has stayed here, so the operator has removed these disks from it.
            ledger.copies.keySet().removeIf(id -> !used.contains(id) && ledger.has(id, Role.ORIGINAL));
        }
        store.retainOnly(ledger, used);
        if (!used.isEmpty() || !sent.isEmpty()) {
            var next = store.lineages()
                    .change(
                            ledger.guest,
                            store.self(),
                            lineage -> lineage.describes(origin)
                                            && (replicas || (originals && lineage.hasLeft(store.self())))
                                    ? lineage.recover(store.self(), origin, store.now())
                                    : lineage.own(store.self(), store.now()));
            ledger.origin = new Origin(next.lineage(), next.history(), 0, origin.time());
        }
        for (var id : used) {
            // The operator has attached a diverged volume, which is an ordinary disk from now on.
            ledger.copies.computeIfPresent(id, (_, copy) -> switch (copy.role()) {
                case REPLICA, DIVERGED -> copy.as(Role.ORIGINAL, "");
                case ORIGINAL, INCOMPLETE, SET_ASIDE -> copy;
            });
        }
        for (var volume : sent) {
            ledger.copies.put(volume.id(), new Copy(Role.ORIGINAL, "", VolumeFiles.identity(volume.path()), ""));
        }
        if (!ledger.copies.equals(before) || !ledger.origin.equals(origin)) {
            ledger.save();
        }
    }

    private boolean ranElsewhere(Divergence divergence) {
        return divergence
                .lineage()
                .filter(found -> !found.isOwner(store.self()))
                .isPresent();
    }

    /** Returns the recorded volumes that the guest uses, and refuses those that it must not run on. */
    private List<String> used(Map<String, String> settings, Divergence divergence)
            throws IOException, StorageException, InterruptedException {
        var used = new ArrayList<String>();
        for (var disk : ReplicatedDisks.all(settings)) {
            var id = disk.volume();
            if (store.find(ledger, id).isEmpty()) {
                continue;
            }
            if (ledger.has(id, Role.INCOMPLETE)) {
                if (!disk.isUnused()) {
                    throw store.incomplete(id);
                }
            } else if (divergence.isForeign()
                    && ranElsewhere(divergence)
                    && (ledger.has(id, Role.REPLICA) || ledger.has(id, Role.ORIGINAL))) {
                throw new StorageException(id + " on node " + store.self() + " belongs to an earlier guest with the ID "
                        + ledger.guest + "; run the guest on the node that has its own disks");
            } else {
                used.add(id);
            }
        }
        return used;
    }
}
