package org.quorate.provisioning.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.LocalAddresses;

class LinkAddressesTest {
    private final List<String> warnings = new ArrayList<>();

    private static LinkAddresses resolvingTo(String... addresses) {
        return new LinkAddresses(
                "a", _ -> Stream.of(addresses).map(InetAddress::ofLiteral).toList(), new Machine());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.1.1 10.0.0.1, 10.0.0.1",
        "10.0.0.9 10.0.0.1, 10.0.0.1",
        "fd00::1 10.0.0.1, 10.0.0.1",
        "fe80::1 10.0.0.9 fd00::1, fd00:0:0:0:0:0:0:1"
    })
    void aNameBecomesAnAddressThatOtherNodesCanReach(String found, String expected) throws Exception {
        var addresses = resolvingTo(found.split(" "));
        assertThat(addresses.resolve("--link0", "a", warnings::add)).isEqualTo(expected);
        assertThat(addresses.defaultAddress("create")).isEqualTo(expected);
        assertThat(warnings).isEmpty();
    }

    @Test
    void anAddressIsKeptAsTyped() throws Exception {
        assertThat(resolvingTo().resolve("--link0", "fd00::1", warnings::add)).isEqualTo("fd00::1");
        assertThat(resolvingTo().resolve("--link0", "127.0.0.2", warnings::add)).isEqualTo("127.0.0.2");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aLoopbackNameGetsAWarningAndIsNoDefault() throws Exception {
        var addresses = resolvingTo("127.0.1.1");
        assertThat(addresses.resolve("--link0", "a", warnings::add)).isEqualTo("127.0.1.1");
        assertThat(warnings).singleElement().asString().contains("a resolves to the loopback address 127.0.1.1");
        assertThatThrownBy(() -> addresses.defaultAddress("create"))
                .hasMessageContainingAll("host name a resolves to the loopback address 127.0.1.1", "--link0 ADDRESS");
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1 fd00::1, a, 1", "10.0.0.1 fe80::1, 10.0.0.1, 0", "127.0.1.1 fd00::1, fd00:0:0:0:0:0:0:1, 0"})
    void anExistingClusterChoosesTheAddressFamily(String found, String expected, int warningCount) throws Exception {
        assertThat(resolvingTo(found.split(" ")).resolveForCluster("--link0", "a", warnings::add))
                .isEqualTo(expected);
        assertThat(warnings).hasSize(warningCount);
    }

    @Test
    void anUnknownNameIsRefused() {
        assertThatThrownBy(() -> resolvingTo().resolve("--link1", "b", warnings::add))
                .hasMessageContaining("--link1: b does not resolve");
        assertThatThrownBy(() -> resolvingTo().defaultAddress("create"))
                .hasMessageContaining("host name a does not resolve");
    }

    private record Machine() implements LocalAddresses {
        @Override
        public boolean contains(InetAddress address) {
            return !address.equals(InetAddress.ofLiteral("10.0.0.9"));
        }

        @Override
        public List<InterfaceAddress> interfaces() {
            return List.of();
        }
    }
}
