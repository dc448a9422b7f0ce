package org.quorate.health.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.health.Finding;
import org.quorate.pve.formats.DatacenterConfig;

class TransferNetworkCheckTest {
    private static List<Finding> findings(String options) {
        return TransferNetworkCheck.findings(
                DatacenterConfig.parse(options.getBytes(UTF_8)),
                () -> List.of(new InterfaceAddress(InetAddress.ofLiteral("10.0.0.1"), 24)));
    }

    @Test
    void reportsOnlyNetworksWithoutALocalAddress() {
        assertThat(findings("migration: secure\n")).isEmpty();
        assertThat(findings("migration: secure,network=10.0.0.0/16\nreplication: secure,network=10.0.1.0/24\n"))
                .singleElement()
                .asString()
                .contains("replication network 10.0.1.0/24");
        assertThat(findings("migration: secure,network=fd00::/64\n"))
                .singleElement()
                .asString()
                .contains("migration network fd00:");
    }
}
