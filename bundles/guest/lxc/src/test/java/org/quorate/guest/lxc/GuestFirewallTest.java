package org.quorate.guest.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.edit.GuestFirewall;
import org.quorate.tree.ClusterTree;

class GuestFirewallTest {
    @Test
    void onlyAContainerThatReliesOnTheFirewallIsRefusedWithoutTheBundle() throws Exception {
        var open = NetworkDevice.parse(0, "name=eth0,bridge=vmbr0");
        var both = List.of(open, NetworkDevice.parse(1, "name=eth1,bridge=vmbr0,firewall=1"));
        var tree = enabledBy(Set.of("firewall/cluster.fw", "firewall/100.fw"));
        var ports = NetworkDevice.firewallPorts(100, both);

        new GuestFirewall(null, tree).attach(100, NetworkDevice.firewallPorts(100, List.of(open)));
        new GuestFirewall(null, tree).attach(101, ports);
        new GuestFirewall(null, enabledBy(Set.of("firewall/100.fw"))).attach(100, ports);
        assertThatThrownBy(() -> new GuestFirewall(null, tree).attach(100, ports))
                .hasMessageContainingAll("net1 has firewall=1", "firewall/100.fw", "org.quorate.firewall");
        assertThatThrownBy(() -> new GuestFirewall(null, null).attach(100, ports))
                .hasMessageContaining("cluster file system is not available");
    }

    @Test
    void aFilteredDeviceHasAKnownMacAndItsStaticAddresses() throws Exception {
        var device = NetworkDevice.parse(31, "name=eth0,bridge=vmbr0,firewall=1,ip=192.0.2.10/24,ip6=auto");

        var port = NetworkDevice.firewallPorts(999_999_999, List.of(device)).getFirst();

        assertThat(port.mac()).isEqualTo("02:3b:9a:c9:ff:1f");
        assertThat(port.addresses()).containsExactly("192.0.2.10");
    }

    private ClusterTree enabledBy(Set<String> files) {
        var tree = new MemoryTree();
        files.forEach(file -> tree.texts().put(file, "[OPTIONS]\nenable: 1\n"));
        return tree;
    }
}
