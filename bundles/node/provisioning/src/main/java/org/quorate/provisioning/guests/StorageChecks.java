package org.quorate.provisioning.guests;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.pve.formats.StorageDefinition;

/** Checks that each storage of a joining node means the same, and still serves its guests, in the cluster. */
record StorageChecks(String node, FileSet own, FileSet cluster) {
    void addTo(ImportPlan plan) {
        var uses = uses();
        var theirs = cluster.storages();
        var storages = Belongings.storages(own, node);
        for (var storage : storages) {
            var conflict = StorageMerge.conflict(storage, theirs);
            var existing = theirs.find(storage.id());
            if (conflict.isPresent()) {
                plan.obstacles()
                        .add(conflict.get() + "; make the definitions equal, or rename the storage on this node, in"
                                + " storage.cfg and in the configurations of its guests");
            } else if (existing.isPresent()) {
                share(plan, storage, existing.get(), uses.getOrDefault(storage.id(), Map.of()));
            } else {
                add(plan, storage);
            }
            uses.remove(storage.id());
        }
        uses.forEach((id, users) -> plan.warnings()
                .add("the storage " + id + " is not defined on this node, but is named by "
                        + ImportPlan.names(users.values().stream()
                                .flatMap(Set::stream)
                                .distinct()
                                .toList())));
        for (var storage : own.storages().storages()) {
            if (!storages.contains(storage)) {
                plan.warnings()
                        .add("the storage " + storage.id() + " is not imported, because it is not enabled on " + node);
            }
        }
        if (own.has("ceph.conf")) {
            plan.obstacles()
                    .add("this node has a ceph.conf, which the join would remove with the keys of that Ceph cluster;"
                            + " move the disks to another storage, and remove Ceph from this node");
        }
    }

    /** Returns the guests by the storage and the content type that they use. */
    private Map<String, Map<String, Set<Guest>>> uses() {
        var uses = new TreeMap<String, Map<String, Set<Guest>>>();
        for (var guest : own.guestsOf(node)) {
            for (var volume : guest.volumes()) {
                uses.computeIfAbsent(volume.storage(), _ -> new TreeMap<>())
                        .computeIfAbsent(guest.contentOf(volume), _ -> new LinkedHashSet<>())
                        .add(guest);
            }
        }
        return uses;
    }

    private void add(ImportPlan plan, StorageDefinition storage) {
        var id = storage.id();
        plan.changes().add("add the storage " + id + " (" + storage.type() + "), restricted to " + node);
        if (hasSecret(storage)) {
            plan.obstacles()
                    .add("the storage " + id
                            + " needs a password or key, and secrets are never imported; add the storage"
                            + " to the cluster with its secret first, or remove it from this node");
        }
        for (var other : cluster.storages().storages()) {
            if (StorageMerge.locationDifferences(storage, other).isEmpty()
                    && (other.isShared() || !StorageMerge.excludes(other, node))) {
                plan.warnings()
                        .add("the storage " + id + " has the same location as " + other.id()
                                + " of the cluster, so its volumes will have two names");
            }
        }
    }

    private boolean hasSecret(StorageDefinition storage) {
        var keys = storage.section().properties();
        var file = Pattern.compile("priv/(storage|ceph)/" + Pattern.quote(storage.id()) + "\\.([a-z]+|master\\.pem)");
        return StorageMerge.withoutSecrets(storage).size() < keys.size()
                || own.has("priv/zfs/" + keys.get("portal") + "_id_rsa")
                || own.files().keySet().stream().anyMatch(file.asMatchPredicate());
    }

    private void share(
            ImportPlan plan, StorageDefinition storage, StorageDefinition existing, Map<String, Set<Guest>> uses) {
        var id = storage.id();
        plan.changes()
                .add("share the cluster's definition of the storage " + id
                        + (StorageMerge.excludes(existing, node) ? ", and add " + node + " to its nodes" : ""));
        var differences = StorageMerge.policyDifferences(storage, existing);
        if (!differences.isEmpty()) {
            plan.warnings()
                    .add("the storage " + id + " gets the options of the cluster (" + String.join("; ", differences)
                            + ")");
        }
        if (!uses.isEmpty() && existing.section().isSet("disable") && storage.isOn(node)) {
            plan.obstacles()
                    .add("the storage " + id
                            + " is disabled in the cluster, but guests of this node use it; enable it there");
        }
        uses.forEach((content, guests) -> {
            if (storage.content().contains(content) && !existing.content().contains(content)) {
                plan.obstacles()
                        .add("the storage " + id + " lacks the content type " + content
                                + " in the cluster, which is needed for " + ImportPlan.names(guests)
                                + "; add it there, or move the volumes to another storage");
            }
        });
    }
}
