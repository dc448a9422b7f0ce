package org.quorate.rest.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ForwardingAddressesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ForwardingAddresses addresses = new ForwardingAddresses(nanos::get);

    private List<String> of(String published) {
        return addresses.of(published, "192.0.2.2", List.of("10.0.0.2", "fd00::2"));
    }

    @Test
    void theManagementAddressPrecedesTheLinks() {
        assertThat(of("10.0.0.2:8443")).containsExactly("192.0.2.2:8443", "10.0.0.2:8443", "[fd00::2]:8443");
    }

    @Test
    void aServerOnAnotherAddressIsTriedThereFirst() {
        assertThat(of("198.51.100.2:8006")).startsWith("198.51.100.2:8006", "192.0.2.2:8006");
    }

    @Test
    void anAddressIsProbedAgainWhenItsConfirmationExpires() throws IOException {
        var timeout = Duration.ofMinutes(1);
        String address;
        try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            address = "127.0.0.1:" + server.getLocalPort();
            assertThat(addresses.isReachable(address, timeout)).isTrue();
        }
        assertThat(addresses.isReachable(address, timeout)).isTrue();
        nanos.addAndGet(ForwardingAddresses.CONFIRMED.toNanos());
        assertThat(addresses.isReachable(address, timeout)).isFalse();
        assertThat(of(address)).endsWith(address);
    }

    @Test
    void aFailedAddressIsLastForAWhile() {
        addresses.failed("192.0.2.2:8006");
        assertThat(of("10.0.0.2:8006")).containsExactly("10.0.0.2:8006", "[fd00::2]:8006", "192.0.2.2:8006");
        nanos.addAndGet(ForwardingAddresses.AVOIDED.toNanos());
        assertThat(of("10.0.0.2:8006")).startsWith("192.0.2.2:8006");
    }
}
