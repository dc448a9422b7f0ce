package org.quorate.rest.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonNumber;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.quorum.Quorum;
import org.quorate.status.ClusterStatus;

/** The nodes as lists show them. */
@Component(service = Nodes.class)
public final class Nodes {
    private static final String MOST = "max";

    private final KnownNodes nodes;
    private final Quorum quorum;
    private final ClusterStatus status;

    /** With what these know. */
    @Activate
    public Nodes(@Reference KnownNodes nodes, @Reference Quorum quorum, @Reference ClusterStatus status) {
        this.nodes = nodes;
        this.quorum = quorum;
        this.status = status;
    }

    /** What they have measured lately. */
    Measurements measured() {
        return new Measurements(status.measurements());
    }

    /** Each with its load, if the caller may see that. */
    List<Map<String, Object>> shownTo(Caller caller) {
        var measured = measured();
        var count = quorum.status();
        return nodes.members().nodes().stream()
                .map(node -> shown(node, ClusterResource.isOnline(node, count), caller, measured))
                .toList();
    }

    private Map<String, Object> shown(ResolvedNode node, boolean online, Caller caller, Measurements measured) {
        var shown = new TreeMap<String, Object>(Map.of("level", ""));
        if (caller.isRoot() || caller.may("Sys.Audit", "/nodes/" + node.name())) {
            shown.putAll(maxima(node));
            shown.putAll(measured.ofNode(node.name()));
        }
        if (!online) {
            keepMaxima(shown);
        }
        shown.putAll(Map.of(
                "id",
                "node/" + node.name(),
                "type",
                "node",
                "node",
                node.name(),
                "status",
                online ? "online" : "offline"));
        return shown;
    }

    /** How large it is does not change when it goes; what it does is over. */
    static void keepMaxima(Map<String, Object> measured) {
        measured.keySet().removeIf(name -> !name.startsWith(MOST));
    }

    /** As the node itself told it, also if that was long ago. */
    private Map<String, Object> maxima(ResolvedNode node) {
        var maxima = new TreeMap<String, Object>();
        var told = status.value(node.nodeId(), ClusterStatus.MAXIMA).map(value -> new String(value, UTF_8));
        TreeTexts.object(told.orElse("")).forEach((name, value) -> {
            if (name.startsWith(MOST) && value instanceof JsonNumber number) {
                maxima.put(name, number.longValue());
            }
        });
        return maxima;
    }
}
