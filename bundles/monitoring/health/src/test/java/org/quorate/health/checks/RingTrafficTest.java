package org.quorate.health.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.StorageConfig;

class RingTrafficTest {
    private static final List<String> BOTH = List.of("migration", "replication");

    private static RingTraffic node(String management, String link0, String... standby) {
        var subnet = Subnet.parse(link0).orElseThrow();
        var local =
                Stream.concat(Stream.of(subnet.address()), Stream.of(standby).map(InetAddress::ofLiteral));
        return new RingTraffic(new TreeMap<>(Map.of(0, subnet)), local.toList(), InetAddress.ofLiteral(management));
    }

    private static List<Finding> storage(RingTraffic node, String type, String line) {
        var storages = StorageConfig.parse((type + ": nas\n\t" + line + "\n").getBytes(UTF_8))
                .storages();
        return node.ofStorages(
                storages,
                host -> Subnet.literal(host.equals("nas.example.org") ? "10.10.10.9" : host).stream()
                        .toList());
    }

    @Test
    void aDedicatedNetworkIsReportedOnlyIfDatacenterCfgNamesIt() {
        var node = node("192.168.15.1", "10.10.10.1/24", "10.10.20.1");
        assertThat(node.ofTransfers(BOTH, Optional.empty())).isEmpty();
        assertThat(node.ofTransfers(BOTH, Subnet.parse("10.10.20.0/24"))).isEmpty();
        assertThat(node.ofTransfers(BOTH, Subnet.parse("10.10.10.0/25")))
                .singleElement()
                .returns(Severity.WARNING, Finding::severity)
                .returns(
                        "link 0 shares the network 10.10.10.0/24 with migration and replication,"
                                + " so heavy traffic can delay the ring",
                        Finding::message);
    }

    @Test
    void theManagementNetworkIsAWarningOnlyIfTheNodeHasAnother() {
        var single = node("192.168.15.1", "192.168.15.1/24");
        assertThat(single.ofTransfers(BOTH, Optional.empty()))
                .extracting(Finding::severity)
                .containsExactly(Severity.INFO);
        assertThat(storage(single, "rbd", "monhost 192.168.15.9"))
                .extracting(Finding::severity)
                .containsExactly(Severity.INFO);
        assertThat(single.ofTransfers(List.of(), Optional.empty())).isEmpty();
        assertThat(single.ofTransfers(BOTH, Subnet.parse("10.0.0.0/8"))).isEmpty();
        assertThat(node("192.168.15.1", "192.168.15.1/24", "10.10.20.1").ofTransfers(BOTH, Optional.empty()))
                .extracting(Finding::severity)
                .containsExactly(Severity.WARNING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.10.10.1/24 | 1 | monhost 192.168.15.9:6789;10.10.10.9:6789
            10.10.10.1/24 | 1 | monhost nas.example.org
            10.10.10.1/24 | 0 | monhost 10.10.11.9 unknown.example.org
            10.10.10.1/23 | 1 | monhost 10.10.11.9
            fd00::1/64    | 1 | monhost [fd00::9]:6789
            fd00::1/64    | 1 | monhost 10.10.10.9,fd00::9
            fd00::1/64    | 0 | monhost fd01::9
            """)
    void theServersOfAStorageAreFound(String link, int findings, String line) {
        assertThat(storage(node("192.168.15.1", link), "rbd", line)).hasSize(findings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.0.0", "10.0.0.0/33", "example.org/8", "10.0.0.0/8/8"})
    void anInvalidNetworkIsNotParsed(String text) {
        assertThat(Subnet.parse(text)).isEmpty();
    }

    @Test
    void onlyTheLinkWithTheHighestPriorityIsActiveInPassiveMode() {
        var links = List.of(0, 1, 2);
        assertThat(SharedNetwork.activeLinks(links, "passive", Map.of())).containsExactly(0);
        assertThat(SharedNetwork.activeLinks(links, "passive", Map.of("interface.1.knet_link_priority", "20")))
                .containsExactly(1);
        assertThat(SharedNetwork.activeLinks(links, "rr", Map.of())).isEqualTo(links);
    }
}
