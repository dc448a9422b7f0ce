package org.quorate.health.checks;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.spi.health.HealthCheck;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reports a migration or replication network in which this node has no address. */
@Component(property = HealthCheck.NAME + "=transfer-network")
public final class TransferNetworkCheck implements HealthCheck {
    private final ClusterTree tree;
    private final CachedInterfaces interfaces = new CachedInterfaces();

    /** Creates the check. */
    @Activate
    public TransferNetworkCheck(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Finding> check() {
        try {
            return findings(DatacenterConfig.parse(tree.content(DatacenterConfig.FILE)), interfaces::addresses);
        } catch (TreeException _) {
            return List.of(); // The file is optional.
        }
    }

    static List<Finding> findings(DatacenterConfig options, Supplier<List<InterfaceAddress>> local) {
        return Stream.of(
                        finding("migration", options.migrationNetwork(), local),
                        finding("replication", options.replicationNetwork(), local))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> finding(
            String option, Optional<String> network, Supplier<List<InterfaceAddress>> local) {
        return network.flatMap(Subnet::parse)
                .filter(subnet ->
                        local.get().stream().map(InterfaceAddress::address).noneMatch(subnet::contains))
                .map(subnet -> Finding.ofNode(
                        Severity.WARNING,
                        "the node has no address in the " + option + " network " + subnet + ", so transfers to it fail",
                        "give it an address there, or correct '" + option + "' in datacenter.cfg"));
    }
}
