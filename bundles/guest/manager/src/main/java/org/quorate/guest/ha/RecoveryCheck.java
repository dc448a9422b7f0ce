package org.quorate.guest.ha;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.ha.HighAvailability;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.spi.health.HealthCheck;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;

/** Warns of HA guests that could not be recovered, because no other node reaches their disks. */
@Component(property = HealthCheck.NAME + "=ha-storage")
@OnDemand(Subsystem.HA)
public final class RecoveryCheck implements HealthCheck {
    private static final Set<String> NEVER_RECOVERED = Set.of("disabled", "ignored");

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ReplicaGuard replicas;

    private final ClusterTree tree;
    private final NodeDirectory nodes;
    private final HighAvailability ha;

    // Guarded by this.
    private final Map<Long, Result> results = new TreeMap<>();
    private Map<String, SortedMap<String, String>> services = Map.of();
    private List<?> inputs = List.of();

    /** The finding about one guest, and all that it depends on. */
    private record Result(List<?> basis, Optional<Finding> finding) {}

    /** Creates the check. */
    @Activate
    public RecoveryCheck(@Reference ClusterTree tree, @Reference NodeDirectory nodes, @Reference HighAvailability ha) {
        this.tree = tree;
        this.nodes = nodes;
        this.ha = ha;
    }

    /** Examines all guests only after a change of the configuration. The copies of a replicated guest can change at any time. */
    @Override
    public synchronized List<Finding> check() {
        var view = ClusterView.of(tree);
        var names = nodes.nodes().stream().map(ClusterNode::name).sorted().toList();
        var current = List.of(view.haResources(), view.guests(), view.storages(), view.replication(), names);
        if (!current.equals(inputs)) {
            services = ha.configuration();
            var previous = Map.copyOf(results);
            results.clear();
            for (var guest :
                    services.isEmpty() ? List.<GuestEntry>of() : view.guests().all()) {
                examine(guest, names, previous.get(guest.id()));
            }
            inputs = current;
        } else {
            view.replication().jobs().stream()
                    .map(ReplicationConfig.Job::guest)
                    .distinct()
                    .flatMap(id -> view.guests().find(id).stream())
                    .forEach(guest -> examine(guest, names, results.get(guest.id())));
        }
        var findings = new ArrayList<Finding>();
        results.values().forEach(result -> result.finding().ifPresent(findings::add));
        return findings;
    }

    private void examine(GuestEntry guest, List<String> names, @Nullable Result previous) {
        var keys = services.get(guest.type().haId(guest.id()));
        results.remove(guest.id());
        if (keys == null || NEVER_RECOVERED.contains(keys.getOrDefault("state", ""))) {
            return;
        }
        try {
            new GuestFiles(guest.type(), tree)
                    .disks(guest.id(), Optional.ofNullable(replicas))
                    .ifPresent(disks -> {
                        var basis = List.of(disks, guest.node(), names);
                        boolean same = previous != null && previous.basis().equals(basis);
                        results.put(
                                guest.id(), same ? previous : new Result(basis, finding(disks, guest.node(), names)));
                    });
        } catch (StorageException _) {
            // The replication check reports the problem.
        }
    }

    /** Returns a warning if the cluster has other nodes than the guest's, and none of them reaches its disks. */
    static Optional<Finding> finding(DiskAccess disks, String node, List<String> nodes) {
        var obstacles = new LinkedHashMap<String, List<String>>();
        for (var other : nodes) {
            if (!other.equals(node)) {
                var doubt = disks.doubt(other);
                if (doubt.isEmpty()) {
                    return Optional.empty();
                }
                obstacles.computeIfAbsent(doubt.get(), _ -> new ArrayList<>()).add(other);
            }
        }
        if (obstacles.isEmpty()) {
            return Optional.empty();
        }
        var type = disks.guest().type();
        var reasons = obstacles.entrySet().stream()
                .map(obstacle -> String.join(", ", obstacle.getValue()) + ": " + obstacle.getKey())
                .collect(Collectors.joining(". "));
        var replication = nodes.stream()
                        .anyMatch(other ->
                                disks.replication().find(disks.id(), other).isPresent())
                ? ", or let its replication job copy all of them ('pvesr schedule-now ID')"
                : ", or replicate them with 'pvesr create-local-job " + disks.id() + "-0 NODE'";
        return Optional.of(Finding.ofCluster(
                Severity.WARNING,
                "service " + type.haId(disks.id()) + " cannot be recovered on any other node: " + reasons,
                "put its volumes on shared storage" + (type == GuestType.QEMU ? replication : "")));
    }
}
