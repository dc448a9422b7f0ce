package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSettings;

class WireTest {
    private static final TransportSettings SETTINGS = new TransportSettings(
            1,
            List.of(new TransportSettings.Node(
                    1, "n1", new TreeMap<>(Map.of(0, new InetSocketAddress(InetAddress.getLoopbackAddress(), 5405))))),
            1500,
            1000,
            "passive",
            Optional.empty(),
            Map.of());

    private final List<FrameReceiver> sessions = new ArrayList<>();
    private final List<Integer> unreachable = new ArrayList<>();
    private final FrameReceiver ring = new FrameReceiver() {
        @Override
        public void received(ByteBuffer frame) {}

        @Override
        public void dropped(Drop reason) {}

        @Override
        public void refused(int nodeId) {
            unreachable.add(nodeId);
        }
    };

    /** A healthy node has no socket for the next transport yet, or none for the previous one any more. */
    @Test
    void onlyTheSessionThatSendsReportsUnreachableNodes() throws IOException {
        var wire = new Wire(SETTINGS, ring, new SessionOpener(_ -> {}, Assertions::fail), () -> {});
        try {
            wire.use(transport(), "old");
            wire.open();
            wire.openBeside(transport(), "new", SETTINGS);
            sessions.get(0).refused(2);
            sessions.get(1).refused(3);
            wire.turn();
            sessions.get(0).refused(4);
            sessions.get(1).refused(5);
        } finally {
            wire.close();
        }
        assertThat(unreachable).containsExactly(2, 5);
    }

    private Transport transport() {
        var network = new MemoryNetwork();
        return (settings, receiver) -> {
            sessions.add(receiver);
            return network.open(settings, receiver);
        };
    }
}
