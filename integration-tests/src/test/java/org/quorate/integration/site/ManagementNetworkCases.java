package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;
import static org.quorate.integration.site.Network.MANAGEMENT;

import org.junit.jupiter.api.Test;

/** Checks that traffic between nodes uses the management network, and the ring's links only as a last resort. */
interface ManagementNetworkCases {
    Site site();

    @Test
    default void nodesUseTheManagementNetworkAndFallBackToALink() {
        var n1 = site().node(1);
        var n2 = site().node(2);
        var address = n2.address(MANAGEMENT);
        assertThat(n1.run("cat /etc/pve/.members")).contains(address).doesNotContain(n2.address(LINK0));
        assertThat(n1.run("pvesh get /cluster/config/join --output-format json"))
                .contains("\"pve_addr\":\"" + address + "\"");
        assertThat(n2.run("pvecm token")).contains("add " + address + ":8006");
        n1.run("curl -fsS --cacert /etc/pve/pve-root-ca.pem https://" + address + ":8006/api2/json/access/ticket");
        assertThat(n1.run("mkdir -p /etc/pve/firewall; printf '[OPTIONS]\\nenable: 1\\n' >/etc/pve/firewall/cluster.fw;"
                        + " quorate firewall compile; rm /etc/pve/firewall/cluster.fw"))
                .containsPattern("saddr \\{[^}]*10\\.10\\.10\\.0/24[^}]*192\\.168\\.15\\.0/24.*dport.* 22,");

        n2.faults().cut(LINK0);
        n1.await("corosync-cfgtool -s", "LINK ID 0.*2:\\s+disconnected.*LINK ID 1.*2:\\s+connected");
        n1.await("qm create 200 && qm create 201 && echo created", "created");
        assertThat(n1.run("qm migrate 200 n2")).contains("(" + address + ")").doesNotContain("cluster link");
        n1.run("pvesh get /nodes/n2/time");

        n2.faults().cut(MANAGEMENT);
        assertThat(n1.run("qm migrate 201 n2"))
                .contains("cluster link 1 (" + n2.address(LINK1) + ")", "unreachable at " + address);
        // n1 still has the connection of its previous request.
        assertThat(n1.run("pvesh get /nodes/n2/time")).contains("localtime");
        n2.run("qm destroy 200; qm destroy 201");
    }
}
