package org.quorate.ha.command;

import java.util.Locale;
import java.util.Optional;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** An entry of {@code /cluster/ha/status/current}. */
public sealed interface HaStatusReply extends Reply {
    /** The quorum of the responding node. */
    record QuorumItem(String id, String type, String node, String status, boolean quorate) implements HaStatusReply {
        static QuorumItem of(String node, boolean quorate) {
            return new QuorumItem("quorum", "quorum", node, quorate ? "OK" : "No quorum on node", quorate);
        }
    }

    /** The node that runs the HA manager. */
    record MasterItem(String id, String type, String node, String status, Optional<Long> timestamp)
            implements HaStatusReply {
        static MasterItem of(HaStatus status, long now) {
            var node = status.master();
            var problem = status.problem().isEmpty() ? "" : ": " + status.problem();
            return new MasterItem(
                    "master",
                    "master",
                    node,
                    node + (status.isStale() ? " (stale)" : " (active)") + problem,
                    HaStatusReply.timestamp(status, node, now));
        }
    }

    /** The local resource manager of a node. */
    record NodeItem(
            String id, String type, String node, String state, String fencing, String status, Optional<Long> timestamp)
            implements HaStatusReply {
        static NodeItem of(HaNode node, Optional<Long> timestamp) {
            var state = lowerCase(node.state());
            return new NodeItem(
                    "lrm:" + node.name(),
                    "lrm",
                    node.name(),
                    state,
                    lowerCase(node.fencing()),
                    node.name() + " (" + state + ")",
                    timestamp);
        }
    }

    /** Whether HA is armed. */
    record FencingItem(
            String id,
            String type,
            String node,
            String status,
            @JsonName("armed-state") String armedState,
            @JsonName("resource_mode") Optional<String> resourceMode)
            implements HaStatusReply {
        static FencingItem of(HaStatus status, HaActivity activity) {
            var state = FencingState.of(status, activity);
            return new FencingItem(
                    "fencing",
                    "fencing",
                    status.master(),
                    state.text(),
                    state.armedState(),
                    activity.disarmMode().map(HaStatusReply::lowerCase));
        }
    }

    /** A managed service. Without quorum its state is {@code stale}, and {@code crm_state} is the last known one. */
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
        static ServiceItem of(HaService service, HaActivity activity) {
            var state = activity.stateOf(service);
            var move = activity.moves().get(service.id());
            var node = move == null ? service.node() : move.source();
            return new ServiceItem(
                    "service:" + service.id(),
                    service.id(),
                    "service",
                    node,
                    state,
                    activity.stale() ? lowerCase(service.state()) : state,
                    lowerCase(service.requested()),
                    service.id() + " (" + (node.isEmpty() ? "" : node + ", ") + state + ")",
                    Optional.of(service.problem()).filter(problem -> !problem.isEmpty()));
        }
    }

    /** Returns the current time for a node that takes part. Nodes write no periodic timestamps, and clients take an old one for a failure. */
    static Optional<Long> timestamp(HaStatus status, String name, long now) {
        return status.nodes().stream()
                .filter(node -> node.name().equals(name))
                .filter(node -> node.state() == HaNode.State.ONLINE || node.state() == HaNode.State.MAINTENANCE)
                .findFirst()
                .map(_ -> now);
    }

    /** Returns the word for a state. */
    static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
