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

/** Records what a transport delivered to one node. */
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

    /** Returns the senders that are not in the nodelist, if the transport reports them. */
    public Set<Integer> strangers() {
        return strangers;
    }

    /** Returns the nodes that the network reported as unreachable. */
    public Set<Integer> refused() {
        return refused;
    }

    /** Returns the frames in order of arrival. */
    public List<byte[]> frames() {
        return frames;
    }

    /** Returns the drops in the order in which they were reported. */
    public List<Drop> drops() {
        return drops;
    }

    /** Clears the recorded data. */
    public void clear() {
        frames.clear();
        drops.clear();
        refused.clear();
        strangers.clear();
    }
}
