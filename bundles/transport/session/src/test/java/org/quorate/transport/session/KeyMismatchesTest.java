package org.quorate.transport.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.quorate.link.Drop;
import org.quorate.link.LinkReport;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.spi.transport.TransportSettings;

class KeyMismatchesTest {
    private final List<String> warnings = new ArrayList<>();
    private final KeyMismatches mismatches = new KeyMismatches(warnings::add);

    private AuthenticationFailures poll(int second, long failures, boolean up) {
        var link = new LinkReport(
                2,
                0,
                InetAddress.getLoopbackAddress(),
                up,
                up,
                false,
                up,
                0,
                false,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                Map.of(Drop.UNAUTHENTICATED, failures));
        mismatches.poll(
                List.of(new TransportSettings.Node(2, "n2", new TreeMap<>())),
                List.of(link),
                TimeUnit.SECONDS.toNanos(second));
        return mismatches.failures().getFirst();
    }

    @Test
    void aLastingMismatchIsLoggedEveryFiveMinutesAndEndsWithThePackets() {
        assertThat(poll(0, 1, false).keyMismatch()).isFalse();
        for (int second = 1; second <= 400; second++) {
            assertThat(poll(second, second + 1, false).keyMismatch()).isTrue();
        }
        assertThat(warnings).hasSize(2).allMatch(line -> line.contains("n2") && line.contains("authkey"));
        assertThat(poll(420, 401, false)).isEqualTo(new AuthenticationFailures(2, "n2", 401, false));
    }

    @Test
    void failuresBesideAWorkingLinkAreOnlyCounted() {
        poll(0, 5, true);
        poll(1, 9, true);
        assertThat(poll(2, 0, true)).isEqualTo(new AuthenticationFailures(2, "n2", 9, false));
        assertThat(warnings).isEmpty();
    }
}
