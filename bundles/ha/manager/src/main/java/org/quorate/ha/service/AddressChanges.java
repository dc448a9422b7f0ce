package org.quorate.ha.service;

import java.util.List;
import java.util.OptionalLong;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;

/** Records when the link addresses of a node have last changed. HA's polls would miss a trial that reverts while they wait for the ring. */
@Component(service = AddressChanges.class)
public final class AddressChanges {
    private List<ResolvedNode> nodes = List.of();
    private volatile OptionalLong lastNanos = OptionalLong.empty();

    @Reference(updated = "reloaded")
    synchronized void reloaded(KnownNodes known) {
        var current = known.members().nodes();
        if (differ(nodes, current)) {
            lastNanos = OptionalLong.of(System.nanoTime());
        }
        nodes = current;
    }

    private static boolean differ(List<ResolvedNode> before, List<ResolvedNode> after) {
        return after.stream()
                .anyMatch(node -> before.stream()
                        .anyMatch(old -> old.nodeId() == node.nodeId()
                                && !old.addresses().equals(node.addresses())));
    }

    OptionalLong lastNanos() {
        return lastNanos;
    }
}
