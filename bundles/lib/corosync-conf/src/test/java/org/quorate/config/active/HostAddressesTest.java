package org.quorate.config.active;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.config.LocalAddresses;
import org.quorate.node.lifecycle.NodeLifecycle;

class HostAddressesTest {
    private static final InetAddress LINK = InetAddress.ofLiteral("10.0.0.1");
    private static final InetAddress MANAGEMENT = InetAddress.ofLiteral("192.0.2.1");

    private final Map<String, List<InetAddress>> names = new HashMap<>();
    private final Set<InetAddress> absent = new HashSet<>();
    private final HostAddresses host =
            new HostAddresses(name -> names.getOrDefault(name, List.of()), new LocalAddresses() {
                @Override
                public boolean contains(InetAddress address) {
                    return !absent.contains(address);
                }

                @Override
                public List<InterfaceAddress> interfaces() {
                    return List.of();
                }
            });

    private void resolveTo(String... addresses) {
        names.put("n1", Stream.of(addresses).map(InetAddress::ofLiteral).toList());
        host.resolve("n1.example.org");
    }

    @Test
    void takesTheFirstReachableAddressOfTheShortName() {
        resolveTo("127.0.1.1", "::1", "fe80::1", "192.0.2.1", "192.0.2.9");
        assertThat(host.management(LINK)).isEqualTo(MANAGEMENT);
    }

    @Test
    void usesTheLinkForANameWithOnlyLoopbackOrNoAddress() {
        resolveTo();
        assertThat(host.management(LINK)).isEqualTo(LINK);
        resolveTo("127.0.1.1");
        assertThat(host.management(LINK)).isEqualTo(LINK);
    }

    @Test
    void usesTheLinkWhileThisMachineLacksTheAddress() {
        absent.add(MANAGEMENT);
        resolveTo("192.0.2.1");
        assertThat(host.management(LINK)).isEqualTo(LINK);
        absent.clear();
        assertThat(host.management(LINK)).isEqualTo(MANAGEMENT);
    }

    @Test
    void keepsTheAddressWhileTheNameServerIsDown() {
        resolveTo("192.0.2.1");
        resolveTo();
        assertThat(host.management(LINK)).isEqualTo(MANAGEMENT);
    }

    @Test
    void aClusterOnLoopbackStaysThere() {
        resolveTo("192.0.2.1");
        var link = InetAddress.ofLiteral("127.0.0.2");
        assertThat(host.management(link)).isEqualTo(link);
    }

    @Test
    void belowProxmoxOnlyTheHostNameCounts() {
        absent.add(MANAGEMENT);
        resolveTo("127.0.1.1", "192.0.2.1", "192.0.2.9");
        NodeLifecycle.current().setMode(NodeLifecycle.Mode.PROXMOX);
        try {
            assertThat(host.management(LINK)).isEqualTo(MANAGEMENT);
            assertThat(host.management(InetAddress.getLoopbackAddress())).isEqualTo(MANAGEMENT);
        } finally {
            NodeLifecycle.begin();
        }
    }
}
