package org.quorate.health.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.fence.Fencing;
import org.quorate.filter.Firewall;
import org.quorate.guest.Guests;
import org.quorate.ha.HighAvailability;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.PassiveMode;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.health.HealthCheck;
import org.quorate.storage.Drbd;
import org.quorate.storage.Replications;
import org.quorate.storage.Storages;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reports the features that the cluster uses and that do not run on this node. */
@Component(property = HealthCheck.NAME + "=features")
public final class FeatureCheck implements HealthCheck {
    private final Demands demands;
    private final ClusterTree tree;

    /** Creates the check. */
    @Activate
    public FeatureCheck(@Reference Demands demands, @Reference ClusterTree tree) {
        this.demands = demands;
        this.tree = tree;
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<Finding>();
        if (PassiveMode.isOn() || NodeStart.isUnderWay()) {
            return findings;
        }
        for (var subsystem : Subsystem.values()) {
            if (demands.isConfigured(subsystem) && !demands.has(service(subsystem))) {
                need(subsystem)
                        .ifPresent(
                                need -> findings.add(
                                        Finding.ofNode(
                                                Severity.WARNING,
                                                need + ", but the feature " + subsystem.feature() + " is not running",
                                                "run 'quorate feature enable " + subsystem.feature()
                                                        + "' on that node; if it is enabled, see 'quorate bundle diag' and the node's log")));
            }
        }
        return findings;
    }

    private static Class<?> service(Subsystem subsystem) {
        return switch (subsystem) {
            case HA -> HighAvailability.class;
            case FENCING -> Fencing.class;
            case GUESTS -> Guests.class;
            case STORAGE -> Storages.class;
            case REPLICATION -> Replications.class;
            case DRBD -> Drbd.class;
            case FIREWALL -> Firewall.class;
        };
    }

    private Optional<String> need(Subsystem subsystem) {
        return subsystem == Subsystem.FIREWALL && enablesFirewall()
                ? Optional.of(FirewallFile.CLUSTER + " enables the firewall")
                : demands.usage(subsystem).map(reason -> reason.split("; ", 2)[0]);
    }

    private boolean enablesFirewall() {
        try {
            return FirewallFile.isEnabled(tree.content(FirewallFile.CLUSTER));
        } catch (TreeException _) {
            return false; // the file does not exist
        }
    }
}
