package org.quorate.transport.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LinkSocketsTest {
    private static final InetSocketAddress FIRST = new InetSocketAddress("127.0.0.1", 5405);
    private static final InetSocketAddress SECOND = new InetSocketAddress("127.0.0.2", 5406);
    private static final Map<Integer, InetSocketAddress> BOTH = new TreeMap<>(Map.of(0, FIRST, 1, SECOND));

    private final Set<InetAddress> missing = new HashSet<>();
    private final Set<InetSocketAddress> inUse = new HashSet<>();
    private final LinkSockets sockets = new LinkSockets("knet", (_, address) -> bind(address), missing::contains);

    private Wire bind(InetSocketAddress address) throws IOException {
        if (!inUse.add(address)) {
            throw new IOException("port in use");
        }
        return new Wire() {
            @Override
            public void send(ByteBuffer datagrams, int segmentBytes, List<InetSocketAddress> to, boolean everyone) {}

            @Override
            public void close() {
                inUse.remove(address);
            }
        };
    }

    @Test
    void aLinkIsBoundWhenItsAddressAppearsAndClosedWhenItDisappears() throws IOException {
        missing.add(FIRST.getAddress());
        sockets.open(BOTH);
        assertThat(inUse).containsExactly(SECOND);
        assertThat(sockets.problems()).containsOnlyKeys(0);
        assertThat(sockets.problems().get(0)).contains("link 0: address 127.0.0.1 is not configured", "ring0_addr");

        missing.clear();
        sockets.poll();
        assertThat(inUse).containsExactlyInAnyOrder(FIRST, SECOND);
        assertThat(sockets.problems()).isEmpty();

        missing.add(SECOND.getAddress());
        sockets.poll();
        assertThat(inUse).containsExactly(FIRST);
        assertThat(sockets.of(1)).isNull();
        assertThat(sockets.problems()).containsOnlyKeys(1);
    }

    @Test
    void aPortThatIsInUseWhenTheAddressAppearsIsReportedAndRetried() throws IOException {
        missing.add(SECOND.getAddress());
        sockets.open(BOTH);
        missing.clear();
        inUse.add(SECOND);
        sockets.poll();
        assertThat(sockets.problems()).containsExactly(Map.entry(1, "port in use"));

        inUse.remove(SECOND);
        sockets.poll();
        assertThat(sockets.of(1)).isNotNull();
    }

    @Test
    void aLinkThatIsDownDoesNotBlockAnUpdateAndCanBeRemoved() throws IOException {
        missing.add(SECOND.getAddress());
        sockets.open(BOTH);
        assertThat(sockets.use(BOTH)).isEmpty();
        assertThat(sockets.problems()).containsOnlyKeys(1);

        sockets.use(Map.of(0, FIRST));
        missing.clear();
        sockets.poll();
        assertThat(sockets.problems()).isEmpty();
        assertThat(inUse).containsExactly(FIRST);
    }

    @Test
    void openingFailsWithAllReasonsIfNoAddressExists() {
        missing.addAll(List.of(FIRST.getAddress(), SECOND.getAddress()));
        assertThatThrownBy(() -> sockets.open(BOTH))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("link 0: address 127.0.0.1", "link 1: address 127.0.0.2");
    }
}
