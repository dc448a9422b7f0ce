package org.quorate.transport.kit;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.quorate.spi.transport.FrameReceiver;

/** What one node was handed. */
public final class Received implements FrameReceiver {
    private final List<byte[]> frames = new ArrayList<>();
    private final List<Drop> drops = new ArrayList<>();
    private final Set<Integer> refused = new HashSet<>();
    private final Set<Integer> strangers = new HashSet<>();

    @Override
    public void received(ByteBuffer frame) {
        if (frame.order() != ByteOrder.LITTLE_ENDIAN) {
            throw new AssertionError("a frame is delivered in little-endian byte order");
        }
        var bytes = new byte[frame.remaining()];
        frame.get(bytes);
        frames.add(bytes);
    }

    @Override
    public void dropped(Drop reason) {
        drops.add(reason);
    }

    @Override
    public void refused(int nodeId) {
        refused.add(nodeId);
    }

    @Override
    public OptionalLong stranger(int nodeId, InetAddress address) {
        strangers.add(nodeId);
        return OptionalLong.empty();
    }

    /** Nodes that send and are not in the nodelist, if the transport tells them. */
    public Set<Integer> strangers() {
        return strangers;
    }

    /** Nodes at which nobody is, as the network says. */
    public Set<Integer> refused() {
        return refused;
    }

    /** In the order in which they came. */
    public List<byte[]> frames() {
        return frames;
    }

    /** In the order in which they were told. */
    public List<Drop> drops() {
        return drops;
    }

    /** Forgets all. */
    public void clear() {
        frames.clear();
        drops.clear();
        refused.clear();
        strangers.clear();
    }
}
