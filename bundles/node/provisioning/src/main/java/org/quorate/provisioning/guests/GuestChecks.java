package org.quorate.provisioning.guests;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;

/** Checks that each guest of a joining node is idle, and that its ID means nothing in the cluster yet. */
record GuestChecks(String node, FileSet own, Inventory cluster) {
    private static final Pattern HA_GUEST = Pattern.compile("(?m)^(?:vm|ct):\\h*([0-9]{1,10})\\b");

    void addTo(ImportPlan plan) {
        var references = references();
        var managed = haGuests(own);
        var theirs = cluster.files().guests();
        for (var guest : own.guests().values()) {
            if (!guest.node().equals(node)) {
                plan.obstacles()
                        .add(guest + " belongs to node " + guest.node() + ", not to " + node + "; move " + guest.path()
                                + " to nodes/" + node + ", or delete it");
                continue;
            }
            var files = guest.companions().stream().filter(own::has).collect(Collectors.joining(", "));
            plan.changes().add("import " + guest + (files.isEmpty() ? "" : ", with " + files));
            // A suspended guest keeps its lock without an operation, which the restart of the node would end.
            guest.lock()
                    .filter(lock -> !lock.equals("suspended"))
                    .ifPresent(lock -> plan.obstacles()
                            .add(guest + " is locked (" + lock + "); wait for that operation, or unlock the guest"));
            if (managed.contains(guest.id())) {
                plan.obstacles()
                        .add(guest + " is an HA resource of this node; run 'ha-manager remove "
                                + guest.type().haId(guest.id()) + "', and add it again after the join");
            }
            for (var volume : guest.volumes()) {
                volume.owner()
                        .filter(id -> !own.guests().containsKey(id))
                        .map(theirs::get)
                        .ifPresent(owner -> plan.obstacles()
                                .add(guest + " uses the volume " + volume + ", which would belong to " + owner
                                        + " of the cluster; move it to another storage, which renames it"));
            }
            var other = theirs.get(guest.id());
            var leftovers = references.get(guest.id());
            if (other != null) {
                plan.obstacles().add(collision(guest, other));
            } else if (leftovers != null) {
                plan.obstacles()
                        .add(guest + ": the cluster has no guest with this ID, but has " + ImportPlan.names(leftovers)
                                + ", which would apply to this guest; remove that from the cluster");
            }
        }
    }

    private String collision(Guest guest, Guest other) {
        return guest + ": the ID is in use in the cluster, by " + other + " on " + other.node() + "; "
                + (other.node().equals(node)
                        ? "if that is left from an earlier membership of this node, delete " + other.path()
                                + " in the cluster"
                        : "clone or restore one of the two under an ID that is free on both sides, and destroy the original");
    }

    private static Set<Long> haGuests(FileSet files) {
        return HA_GUEST.matcher(files.text(Inventory.HA_RESOURCES))
                .results()
                .map(result -> Long.valueOf(result.group(1)))
                .collect(Collectors.toSet());
    }

    /** Describes everything in the cluster that names a guest ID. */
    private Map<Long, List<String>> references() {
        var files = cluster.files();
        var found = new HashMap<Long, List<String>>();
        haGuests(files).forEach(id -> add(found, id, "an HA resource"));
        ReplicationConfig.parse(files.bytes(ReplicationConfig.FILE))
                .jobs()
                .forEach(job -> add(found, job.guest(), "the replication job " + job.id()));
        for (var job : JobsConfig.parse(files.bytes(JobsConfig.FILE)).jobs()) {
            job.selection().listed().forEach(id -> add(found, id, "an entry in the backup job " + job.id()));
        }
        var users = files.users();
        for (var pool : users.pools().values()) {
            pool.guests().forEach(id -> add(found, id, "an entry in the pool " + pool.name()));
        }
        for (var rule : users.rules()) {
            if (rule.path().matches("/vms/[0-9]{1,10}")) {
                add(
                        found,
                        Long.parseLong(rule.path().substring("/vms/".length())),
                        "an ACL entry for " + rule.subject());
            }
        }
        for (var path : files.files().keySet()) {
            FirewallFile.guestOf(path).ifPresent(id -> add(found, id, path));
        }
        // On a storage that the node has already, the volumes with the IDs of its guests are those of its guests.
        var known = Belongings.storages(own, node).stream()
                .map(StorageDefinition::id)
                .collect(Collectors.toSet());
        cluster.volumes().stream()
                .flatMap(volume -> VolumeId.parse(volume).stream())
                .filter(volume -> !known.contains(volume.storage()))
                .forEach(volume -> volume.owner().ifPresent(id -> add(found, id, "the volume " + volume)));
        return found;
    }

    private static void add(Map<Long, List<String>> references, long id, String description) {
        references.computeIfAbsent(id, _ -> new ArrayList<>()).add(description);
    }
}
