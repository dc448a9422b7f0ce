package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.guest.qemu.config.Nic;

class LinksTest {
    private static final String HOST = """
            [{"ifindex":2,"ifname":"eth0","master":"vmbr0","mtu":9000},
             {"ifname":"vmbr0","mtu":9000,"inet6_addr_gen_mode":"eui64","linkinfo":{"info_kind":"bridge"}},
             {"ifname":"tap7i0","master":"vmbr0","linkinfo":{"info_kind":"tun"}},
             {"ifname":"veth8i0","master":"vmbr0","linkinfo":{"info_kind":"veth"}},
             {"ifname":"vmbr0v6","linkinfo":{"info_kind":"bridge"}},
             {"ifname":"eth0.6","master":"vmbr0v6","linkinfo":{"info_kind":"vlan"}},
             {"ifname":"eth0.7","linkinfo":{"info_kind":"vlan"}},
             {"ifname":"vmbr1","linkinfo":{"info_kind":"bridge","info_data":{"vlan_filtering":1,"vlan_default_pvid":1}}}]""";

    private static Nic nic(String bridge, int tag) {
        return new Nic(0, "virtio", "bc:24:11:00:00:01", bridge, tag, 0, 1, false, false);
    }

    private static List<String> plan(String bridge, int tag) throws IOException {
        var links = Links.parse(HOST);
        return links.connect(nic(bridge, tag), links.tap(100, nic(bridge, tag), 1)).stream()
                .map(command -> command.program().name() + " " + String.join(" ", command.arguments()))
                .toList();
    }

    @Test
    void aTaggedPortLeavesTheDefaultVlanBeforeItGoesUp() throws IOException {
        assertThat(plan("vmbr1", 5))
                .containsExactly(
                        "ip link set dev tap100i0 address fe:24:11:00:00:01 mtu 1500 master vmbr1",
                        "bridge vlan del dev tap100i0 vid 1",
                        "bridge vlan add dev tap100i0 vid 5 pvid untagged",
                        "ip link set dev tap100i0 up");
    }

    @Test
    void aPlainBridgeGetsOneBridgePerVlan() throws IOException {
        assertThat(plan("vmbr0", 5))
                .containsExactly(
                        "ip link add name vmbr0v5 mtu 9000 type bridge",
                        "ip link set dev vmbr0v5 addrgenmode none",
                        "ip link add link eth0 name eth0.5 up master vmbr0v5 type vlan id 5",
                        "ip link set dev vmbr0v5 up",
                        "ip link set dev tap100i0 address fe:24:11:00:00:01 mtu 9000 master vmbr0v5",
                        "ip link set dev tap100i0 up");
        assertThat(plan("vmbr0", 6)).noneMatch(command -> command.contains(" add "));
    }

    @Test
    void theHostsOwnInterfacesAreNotTakenOver() {
        assertThatThrownBy(() -> plan("vmbr0", 7)).hasMessageContaining("eth0.7 exists");
        assertThatThrownBy(() -> plan("eth0", 0)).hasMessageContaining("no Linux bridge eth0");
    }

    @Test
    void aTapThatExistsIsNotReused() throws IOException {
        assertThat(Links.parse(HOST).tap(7, nic("vmbr0", 0), -1).name()).matches("tap\\p{XDigit}{8}i0");
    }

    @Test
    void trafficIsCountedFromTheGuestsSide() {
        assertThat(Counters.traffic("""
                        Inter-|   Receive |  Transmit
                        tap1i0:10 1 0 0 0 0 0 0 200 2 0 0 0 0 0 0
                         tap1i1:  1 1 0 0 0 0 0 0 2 2 0 0 0 0 0 0
                        tap11i0: 7 1 0 0 0 0 0 0 7 2 0 0 0 0 0 0""", Set.of("tap1i0", "tap1i1"))).isEqualTo(Map.of("netin", 202L, "netout", 11L));
    }
}
