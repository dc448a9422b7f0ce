package org.quorate.ha.command;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** {@code /cluster/ha/status/manager_status}: the HA state in the structure of Proxmox VE's status files. */
public record HaManagerReply(
        @JsonName("manager_status") ManagerStatus manager,
        @JsonName("lrm_status") Map<String, LrmStatus> nodes,
        HaQuorum quorum)
        implements Reply {
    /** The plan of the master. */
    public record ManagerStatus(
            @JsonName("master_node") Optional<String> master,
            Optional<Long> timestamp,
            @JsonName("node_status") Map<String, String> nodes,
            @JsonName("service_status") Map<String, ServiceStatus> services)
            implements Reply {}

    /** A service in the plan. */
    public record ServiceStatus(String state, Optional<String> node, boolean running) implements Reply {}

    /** The local resource manager of a node. An unreachable node has no timestamp. */
    public record LrmStatus(String mode, Optional<Long> timestamp) implements Reply {}

    /** The quorum of the responding node. */
    public record HaQuorum(String node, boolean quorate) implements Reply {}

    static HaManagerReply of(HaStatus status, HaQuorum quorum, long now) {
        var states = new TreeMap<String, String>();
        var nodes = new TreeMap<String, LrmStatus>();
        for (var node : status.nodes()) {
            states.put(node.name(), HaStatusReply.lowerCase(node.state()));
            var mode = node.state() == HaNode.State.MAINTENANCE ? "maintenance" : "active";
            nodes.put(node.name(), new LrmStatus(mode, HaStatusReply.timestamp(status, node.name(), now)));
        }
        var services = new TreeMap<String, ServiceStatus>();
        for (var service : status.services()) {
            services.put(
                    service.id(),
                    new ServiceStatus(
                            HaStatusReply.lowerCase(service.state()),
                            Optional.of(service.node()).filter(node -> !node.isEmpty()),
                            service.state() == ServiceState.STARTED));
        }
        var master = Optional.of(status.master()).filter(node -> !node.isEmpty());
        return new HaManagerReply(
                new ManagerStatus(master, HaStatusReply.timestamp(status, status.master(), now), states, services),
                nodes,
                quorum);
    }
}
