package org.quorate.health.checks;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeRelease;

/** Checks that all online nodes run the same version. A node that publishes no version does not report its health either. */
@Component(property = HealthCheck.NAME + "=versions")
public final class VersionCheck implements HealthCheck {
    private final ClusterStatus status;

    /** Creates the check. */
    @Activate
    public VersionCheck(@Reference ClusterStatus status) {
        this.status = status;
    }

    @Override
    public List<Finding> check() {
        var versions = new TreeMap<String, String>();
        NodeRelease.of(status).forEach(node -> node.version().ifPresent(version -> versions.put(node.name(), version)));
        return findings(versions);
    }

    static List<Finding> findings(Map<String, String> versionByNode) {
        var nodes = new TreeMap<String, SortedSet<String>>();
        versionByNode.forEach((node, version) ->
                nodes.computeIfAbsent(version, _ -> new TreeSet<>()).add(node));
        if (nodes.size() < 2) {
            return List.of();
        }
        var list = nodes.entrySet().stream()
                .map(version -> version.getKey() + " on " + String.join(", ", version.getValue()))
                .collect(Collectors.joining("; "));
        return List.of(Finding.ofCluster(
                Severity.WARNING,
                "the nodes run different versions: " + list,
                "upgrade and restart the older nodes, one at a time"));
    }
}
