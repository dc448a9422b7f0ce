package org.quorate.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.guest.ReplicaGuard.Replica;
import org.quorate.storage.StorageException;
import org.quorate.storage.replication.Copy.Role;
import org.quorate.tree.TreeException;

/** Compares this node's records with its storage and the cluster: corrects its reports, and finds the volumes that need the operator. */
record ReplicaSurvey(Site site) {
    /** Matches no lineage. */
    private static final String DESTROYED = "destroyed";

    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(1);

    List<Finding> run() throws IOException, InterruptedException {
        var findings = new ArrayList<Finding>();
        for (long guest : Ledger.guests(site.store().state())) {
            try {
                examine(guest, findings::add);
            } catch (IOException | StorageException e) {
                findings.add(Finding.ofNode(
                        Severity.WARNING,
                        "cannot check the replicas of VM " + guest + ": " + Failures.text(e),
                        "remove the cause; the node checks again by itself"));
            }
        }
        return findings;
    }

    private void examine(long guest, Consumer<Finding> findings)
            throws IOException, StorageException, InterruptedException {
        var store = site.store();
        var owner = store.lineages().node(guest);
        var ledger = new Ledger(store.state(), guest);
        try {
            if (owner.isEmpty()) {
                describe(new Divergence(store, ledger, Optional.empty()), owner, false, findings);
                forget(guest);
                return;
            }
            var divergence = Divergence.of(store, ledger);
            boolean settled = owner.get().equals(site.self())
                    || (divergence.volumes().stream().allMatch(volume -> ledger.has(volume.id(), Role.DIVERGED))
                            && departed(ledger).isEmpty()
                            && store.complete(ledger).equals(reported(divergence)));
            if (settled) {
                describe(divergence, owner, false, findings);
                return;
            }
            // The difference can be the work of a run or a migration, so look again when that has ended.
            try (var handle = site.guests().acquire(guest, "replication", BUSY_TIMEOUT)) {
                var current = new Ledger(store.state(), guest);
                if (current.copies.keySet().removeAll(departed(current))) {
                    current.save();
                }
                describe(Divergence.of(store, current), Optional.of(handle.node()), false, findings);
                if (site.tree().status().quorate()
                        && !handle.node().equals(site.self())
                        && !current.any(Role.SET_ASIDE)) {
                    store.report(current, handle.node());
                }
            } catch (GuestException _) {
                describe(divergence, owner, true, findings);
            }
        } catch (TreeException _) {
            // The node has no quorum. The next survey tries again.
        }
    }

    /** Lists the block devices that a migration has deleted. They have no identity, so one that returns would count as the old one. */
    private List<String> departed(Ledger ledger) throws StorageException, InterruptedException {
        var departed = new ArrayList<String>();
        for (var copy : ledger.copies.entrySet()) {
            if (copy.getValue().role() == Role.ORIGINAL
                    && copy.getValue().identity().isEmpty()
                    && site.store().volumes().find(copy.getKey()).isEmpty()) {
                departed.add(copy.getKey());
            }
        }
        return departed;
    }

    /** Reports the affected volumes. Those of a busy or local guest may be in use, so they count only if recorded as diverged. */
    private void describe(Divergence divergence, Optional<String> owner, boolean busy, Consumer<Finding> findings)
            throws IOException, StorageException, InterruptedException {
        var ledger = divergence.ledger();
        for (var volume : divergence.volumes()) {
            boolean kept = ledger.has(volume.id(), Role.DIVERGED);
            boolean foreign = kept
                    ? Objects.requireNonNull(ledger.copies.get(volume.id()))
                            .mark()
                            .equals(Divergence.FOREIGN)
                    : divergence.isForeign();
            var problem = owner.isEmpty() || foreign
                    ? " is left from an earlier VM " + ledger.guest
                    : " has diverged from the disks of VM " + ledger.guest
                            + ": it may have writes that no other copy has";
            if (kept || (!busy && !owner.equals(Optional.of(site.self())))) {
                findings.accept(Finding.ofNode(
                        Severity.WARNING,
                        "volume " + volume.id() + problem,
                        "copy what you need, then run 'pvesm free " + volume.id() + "' on node " + site.self()));
            }
        }
    }

    private List<String> reported(Divergence divergence) {
        return divergence.lineage().map(Lineage::replicas).orElse(List.of()).stream()
                .filter(replica -> replica.node().equals(site.self()))
                .findFirst()
                .map(Replica::volumes)
                .orElse(List.of());
    }

    /** Keeps a new guest with the same ID from using the copies of a destroyed one. Deletes only incomplete ones. */
    private void forget(long guest) throws IOException, StorageException, TreeException, InterruptedException {
        var store = site.store();
        site.sync();
        if (store.lineages().node(guest).isPresent()) {
            return;
        }
        var ledger = store.settled(guest);
        int before = ledger.copies.size();
        for (var id : List.copyOf(ledger.copies.keySet())) {
            if (ledger.has(id, Role.INCOMPLETE)
                    || (!ledger.has(id, Role.SET_ASIDE)
                            && store.find(ledger, id).isEmpty())) {
                store.free(ledger, id);
            }
        }
        if (ledger.copies.size() != before || !ledger.origin.lineage().equals(DESTROYED)) {
            ledger.origin = ledger.origin.of(DESTROYED);
            ledger.save();
            store.lineages().delete(guest);
        }
    }
}
