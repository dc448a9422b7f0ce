package org.quorate.rest.resource;

import java.util.Locale;
import java.util.Optional;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.rest.response.JsonName;
import org.quorate.rest.response.Reply;

/** An entry of {@code /cluster/ha/status/current}. */
public sealed interface HaStatusReply extends Reply {
    /** The quorum of the responding node. */
    record QuorumItem(String id, String type, String status, boolean quorate) implements HaStatusReply {
        static QuorumItem of(boolean quorate) {
            return new QuorumItem("quorum", "quorum", quorate ? "OK" : "No quorum on node", quorate);
        }
    }

    /** The node that runs the HA manager. */
    record MasterItem(String id, String type, String node, String status) implements HaStatusReply {
        static MasterItem of(String node, String problem) {
            return new MasterItem(
                    "master", "master", node, node + " (active)" + (problem.isEmpty() ? "" : ": " + problem));
        }
    }

    /** The local resource manager of a node. */
    record NodeItem(String id, String type, String node, String state, String fencing, String status)
            implements HaStatusReply {
        static NodeItem of(HaNode node) {
            var state = lowerCase(node.state());
            return new NodeItem(
                    "lrm:" + node.name(),
                    "lrm",
                    node.name(),
                    state,
                    lowerCase(node.fencing()),
                    node.name() + " (" + state + ")");
        }
    }

    /** A managed service. */
    record ServiceItem(
            String id,
            String sid,
            String type,
            String node,
            String state,
            @JsonName("crm_state") String crmState,
            @JsonName("request_state") String requestState,
            String status,
            Optional<String> problem)
            implements HaStatusReply {
        static ServiceItem of(HaService service) {
            var state = lowerCase(service.state());
            return new ServiceItem(
                    "service:" + service.id(),
                    service.id(),
                    "service",
                    service.node(),
                    state,
                    state,
                    lowerCase(service.requested()),
                    service.id() + " (" + (service.node().isEmpty() ? "" : service.node() + ", ") + state + ")",
                    Optional.of(service.problem()).filter(problem -> !problem.isEmpty()));
        }
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
