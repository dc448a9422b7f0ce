package org.quorate.config.replicated;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.ConfigurationTrials;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.health.HealthCheck;

/** Reports a {@code corosync.conf} that is refused, not yet applied, unconfirmed, different from the replicated one, or has warnings. */
@Component(property = HealthCheck.NAME + "=configuration")
public final class ConfigurationCheck implements HealthCheck {
    private final ActiveConfiguration configuration;
    private final ConfigurationTrials trials;
    private final NodeHome home;
    private final Splits splits;

    /** Called by the component runtime. */
    @Activate
    public ConfigurationCheck(
            @Reference ActiveConfiguration configuration,
            @Reference ConfigurationTrials trials,
            @Reference NodeHome home,
            @Reference Splits splits) {
        this.splits = splits;
        this.home = home;
        this.configuration = configuration;
        this.trials = trials;
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<Finding>();
        for (var problem : configuration.refused()) {
            findings.add(
                    Finding.ofNode(
                            Severity.WARNING,
                            "configuration not applied: " + problem,
                            "correct corosync.conf, or restart or reload if the change waits for that; see 'quorate config status'"));
        }
        splits.find()
                .ifPresent(split -> findings.add(
                        Finding.ofNode(Severity.WARNING, split.file() + " " + split.message(), split.nextStep())));
        if (PassiveMode.isBelowProxmox()) {
            findings.addAll(localFiles(home.configFile()));
        }
        trials.pending()
                .ifPresent(pending -> findings.add(Finding.ofCluster(
                        Severity.WARNING,
                        "corosync.conf version " + Long.toUnsignedString(pending.version())
                                + " awaits confirmation, and reverts without it",
                        "run 'pvecm config confirm' or 'pvecm config revert'")));
        var cluster = configuration.cluster();
        for (var warning : cluster.warnings()) {
            // The path differs between nodes, which would list the warning once for each.
            findings.add(Finding.ofCluster(
                    Severity.WARNING,
                    warning.replace(cluster.document().fileName(), "corosync.conf"),
                    "edit corosync.conf, and increase config_version"));
        }
        return findings;
    }

    /** Checks the local files, which Proxmox VE's procedures edit directly. */
    static List<Finding> localFiles(Path file) {
        try {
            var key = AuthKey.read(ClusterConfig.load(file), file);
            key.ifPresent(AuthKey::clear);
            return key.flatMap(AuthKey::warning).stream()
                    .map(warning -> Finding.ofNode(
                            Severity.WARNING,
                            warning,
                            "change the mode on each host; Proxmox VE's 'pvecm add' leaves it readable"))
                    .toList();
        } catch (ConfigurationException e) {
            return List.of(Finding.ofNode(
                    Severity.WARNING,
                    "the ring may not start again: " + e.problems().getFirst(),
                    "correct the file, or copy it from another node"));
        }
    }
}
