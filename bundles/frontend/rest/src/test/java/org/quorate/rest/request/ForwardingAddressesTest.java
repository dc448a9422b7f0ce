package org.quorate.rest.request;

import static org.assertj.core.api.Assertions.assertThat;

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
    void aFailedAddressIsLastForAWhile() {
        addresses.failed("192.0.2.2:8006");
        assertThat(of("10.0.0.2:8006")).containsExactly("10.0.0.2:8006", "[fd00::2]:8006", "192.0.2.2:8006");
        nanos.addAndGet(ForwardingAddresses.AVOIDED.toNanos());
        assertThat(of("10.0.0.2:8006")).startsWith("192.0.2.2:8006");
    }
}
