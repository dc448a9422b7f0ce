package org.quorate.guest.ha;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** Creates the check. */
    @Activate
    public RecoveryCheck(@Reference ClusterTree tree, @Reference NodeDirectory nodes, @Reference HighAvailability ha) {
        this.tree = tree;
        this.nodes = nodes;
        this.ha = ha;
    }

    @Override
    public List<Finding> check() {
        var services = ha.configuration();
        var findings = new ArrayList<Finding>();
        if (services.isEmpty()) {
            return findings;
        }
        var names = nodes.nodes().stream().map(ClusterNode::name).sorted().toList();
        for (var type : GuestType.values()) {
            var files = new GuestFiles(type, tree);
            files.locations().forEach((vmid, node) -> {
                long id = Long.parseLong(vmid);
                var keys = services.get(type.haId(id));
                if (keys != null && !NEVER_RECOVERED.contains(keys.getOrDefault("state", ""))) {
                    try {
                        files.disks(id, Optional.ofNullable(replicas))
                                .flatMap(disks -> finding(disks, node, names))
                                .ifPresent(findings::add);
                    } catch (StorageException _) {
                        // The replication check reports the problem.
                    }
                }
            });
        }
        return findings;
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
