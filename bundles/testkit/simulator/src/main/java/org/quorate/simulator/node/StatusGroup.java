package org.quorate.simulator.node;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.totem.Sequel;
import org.quorate.totem.cpg.Cpg;
import org.quorate.totem.cpg.CpgListener;
import org.quorate.totem.cpg.CpgProcess;

/** The process group of the status values, reduced to heartbeats. They travel through the ring, and never touch a disk. */
public final class StatusGroup implements CpgListener {
    private static final String GROUP = "pve_kvstore_v1\0";
    private static final int MESSAGE_BYTES = 300;

    private final SimulatedNode node;
    private final Map<Integer, Long> received = new HashMap<>();

    private StatusGroup(SimulatedNode node) {
        this.node = node;
    }

    /** Joins the group with the running process of a node. */
    public static StatusGroup join(SimulatedNode node) {
        var group = new StatusGroup(node);
        node.cpg().join(GROUP, node.pid(), group);
        node.afterRequest();
        return group;
    }

    /** Sends a heartbeat, unless the send queue is full. */
    public void sendHeartbeat() {
        node.submit(Cpg.encode(node.id(), GROUP, node.pid(), ByteBuffer.allocate(MESSAGE_BYTES)), Sequel.ANY);
        node.afterRequest();
    }

    /** Returns how many heartbeats of a node have arrived. */
    public long heartbeats(int nodeId) {
        return received.getOrDefault(nodeId, 0L);
    }

    @Override
    public void delivered(CpgProcess sender, ByteBuffer message) {
        received.merge(sender.node(), 1L, Long::sum);
    }

    @Override
    public void changed(List<CpgProcess> members, List<Change> left, List<Change> joined) {
        // The ring's members count as online.
    }
}
