package org.quorate.inventory.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonNumber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.inventory.NodeSummary;
import org.quorate.quorum.Quorum;
import org.quorate.status.ClusterStatus;

/** Combines the node list with the current membership and the nodes' measurements. */
@Component(service = NodeDirectory.class)
public final class ConfiguredNodes implements NodeDirectory {
    private final KnownNodes nodes;
    private final Quorum quorum;
    private final ClusterStatus status;

    /** Creates the service. */
    @Activate
    public ConfiguredNodes(@Reference KnownNodes nodes, @Reference Quorum quorum, @Reference ClusterStatus status) {
        this.nodes = nodes;
        this.quorum = quorum;
        this.status = status;
    }

    @Override
    public List<ClusterNode> nodes() {
        var members = nodes.members();
        var online = quorum.status().nodes();
        var published = new HashMap<Integer, String>();
        status.nodes().forEach(node -> node.address().ifPresent(address -> published.put(node.nodeId(), address)));
        return members.nodes().stream()
                .map(node -> new ClusterNode(
                        node.nodeId(),
                        node.name(),
                        published.getOrDefault(node.nodeId(), firstLink(node)),
                        node.nodeId() == members.localNodeId(),
                        online.stream().anyMatch(member -> member.nodeId() == node.nodeId())))
                .toList();
    }

    private static String firstLink(ResolvedNode node) {
        return node.addresses().values().stream()
                .findFirst()
                .map(address -> address.getAddress().getHostAddress())
                .orElse("");
    }

    @Override
    public Optional<ClusterNode> find(String name) {
        return nodes().stream().filter(node -> node.name().equals(name)).findFirst();
    }

    @Override
    public List<NodeSummary> summaries(Caller caller) {
        var measured = new Measurements(status::measurement);
        return nodes().stream()
                .map(node -> new NodeSummary(
                        node,
                        ResourceReader.isAllowed(caller, "Sys.Audit", "/nodes/" + node.name())
                                ? metrics(node, measured)
                                : Map.of()))
                .toList();
    }

    /** Starts from the capacities that the node published, which unlike measurements do not expire. */
    private Map<String, Object> metrics(ClusterNode node, Measurements measured) {
        var metrics = new TreeMap<String, Object>();
        var published = status.value(node.nodeId(), ClusterStatus.MAXIMA).map(value -> new String(value, UTF_8));
        JsonObjects.parse(published.orElse("")).forEach((name, value) -> {
            if (Measurements.isCapacity(name) && value instanceof JsonNumber number) {
                metrics.put(name, number.longValue());
            }
        });
        metrics.putAll(measured.ofNode(node.name()));
        return Measurements.current(metrics, node.online());
    }
}
