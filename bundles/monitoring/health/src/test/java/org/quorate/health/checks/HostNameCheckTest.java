package org.quorate.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.health.Finding;

class HostNameCheckTest {
    private static List<Finding> findings(String... addresses) {
        return HostNameCheck.findings(
                List.of(InetAddress.ofLiteral("10.0.0.1")),
                Stream.of(addresses)
                        .map(address -> new InterfaceAddress(InetAddress.ofLiteral(address), 24))
                        .toList());
    }

    @Test
    void reportsOnlyAMachineWithAnotherNetwork() {
        assertThat(findings("127.0.0.1", "fe80::1", "10.0.0.1", "10.0.0.100")).isEmpty();
        assertThat(findings("10.0.0.1", "192.0.2.1")).singleElement().asString().contains("10.0.0.1", "/etc/hosts");
    }
}
