package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class HostsFileTest {
    private static final InetAddress NEXT = InetAddress.ofLiteral("10.1.0.1");

    private static String moved(String text) {
        return new HostsFile(text).withMoved("n1", NEXT).text();
    }

    private static String withAddress(String text) {
        return new HostsFile(text).withAddress("n1", NEXT).text();
    }

    @Test
    void aMoveChangesOnlyTheAddressOfThatHost() {
        var text = "# 10.0.0.1 n1\r\n  10.0.0.1\tN1.example.org n1 alias # 10.0.0.1\r\n10.0.0.11 n11\n10.0.0.1 service";
        assertThat(moved(text)).isEqualTo(text.replace("  10.0.0.1\t", "  10.1.0.1\t"));
    }

    @Test
    void otherAddressesOfTheHostStay() {
        var others = "127.0.1.1 n1\nfd00::1 n1\n10.9.0.1 n1.storage.example.org\n";
        assertThat(moved(others + "10.0.0.1 n1\n10.0.0.1 n1.example.org\n"))
                .isEqualTo(others + "10.1.0.1 n1\n10.1.0.1 n1.example.org\n");
    }

    @Test
    void anAddressOfTheOtherIpVersionIsReplacedIfItIsTheOnlyOne() {
        assertThat(moved("fd00::1 n1\n")).isEqualTo("10.1.0.1 n1\n");
    }

    @Test
    void aMoveAddsNoEntry() {
        assertThat(moved("127.0.1.1 n1\ninvalid n1\n\n")).isEqualTo("127.0.1.1 n1\ninvalid n1\n\n");
    }

    @Test
    void anOwnAddressReplacesDebiansLoopbackEntryButNotLocalhost() {
        assertThat(withAddress("127.0.1.1 n1.example.org n1\n")).isEqualTo("10.1.0.1 n1.example.org n1\n");
        assertThat(withAddress("127.0.0.1 localhost n1")).isEqualTo("127.0.0.1 localhost n1\n10.1.0.1 n1\n");
        assertThat(withAddress("")).isEqualTo("10.1.0.1 n1\n");
    }

    @Test
    void anEntryThatHasTheAddressKeepsItsSpelling() {
        var file = new HostsFile("fd00::1 n1\n");
        assertThat(file.withAddress("n1", InetAddress.ofLiteral("fd00:0::1"))).isEqualTo(file);
    }
}
