package org.quorate.ha.command;

import java.util.List;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;

/**
 * Whether a failed node would be fenced. {@link HaActivity#arming} says only that HA would try.
 *
 * @param armedState one of the states that Proxmox VE's clients know
 * @param text the description for the operator
 * @param warning the consequence and the remedy if a node cannot be fenced; otherwise empty
 */
record FencingState(String armedState, String text, String warning) {
    private static final String REMEDY =
            "Run 'quorate fence check'; add a fence device or SBD to ha/fence.cfg, or configure a watchdog (docs/guide/fencing.md)";

    static FencingState of(HaStatus status, HaActivity activity) {
        var state = HaStatusReply.lowerCase(activity.arming());
        if (activity.arming() != HaActivity.Arming.ARMED || status.nodes().isEmpty()) {
            return new FencingState(state, activity.describeArming(), "");
        }
        if (status.nodes().stream().allMatch(node -> node.fencing() == HaNode.Fencing.NONE)) {
            return new FencingState(
                    HaStatusReply.lowerCase(HaActivity.Arming.STANDBY),
                    "unavailable (no node has a working fence device or watchdog)",
                    "no node can be fenced, so services are not recovered after a failure. " + REMEDY);
        }
        var names = String.join(", ", exposed(status));
        return names.isEmpty()
                ? new FencingState(state, activity.describeArming(), "")
                : new FencingState(
                        state,
                        "incomplete (" + names + " cannot be fenced)",
                        names + " cannot be fenced, so the services there are not recovered after a failure. "
                                + REMEDY);
    }

    /** Returns the nodes that may run services, but cannot be fenced. */
    private static List<String> exposed(HaStatus status) {
        return status.nodes().stream()
                .filter(node -> node.fencing() == HaNode.Fencing.NONE)
                .map(HaNode::name)
                .filter(name -> status.services().stream()
                        .anyMatch(service -> service.node().equals(name)
                                && (service.state() == ServiceState.STARTED || service.state() == ServiceState.FENCE)))
                .toList();
    }
}
