package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK1;

import org.junit.jupiter.api.Test;

/** Checks what {@code quorate doctor} reports about the site's networks. */
interface DoctorCases {
    Site site();

    @Test
    default void doctorReportsBulkTrafficOnTheNetworkOfTheActiveLink() {
        var n1 = site().node(1);
        assertThat(n1.attempt("quorate doctor").output())
                .doesNotContain("ring-network", "clocks", "bonds", "host-name");
        n1.run("touch /etc/pve/datacenter.cfg; cp /etc/pve/datacenter.cfg /etc/pve/storage.cfg /root");
        try {
            n1.run("""
                    sed '/^migration:/d' /root/datacenter.cfg >/etc/pve/datacenter.cfg
                    printf '%s: secure,network=10.10.10.0/24\\n' migration replication >>/etc/pve/datacenter.cfg
                    printf '\\nrbd: %s\\n\\tmonhost %s\\n' active 10.10.10.2 standby 10.10.20.2 >>/etc/pve/storage.cfg
                    """);
            n1.await(
                    "quorate doctor",
                    "WARNING +ring-network: link 0 shares the network 10.10.10.0/24 with migration.*"
                            + "with replication, so.*'replication: secure,network=CIDR'.*"
                            + "WARNING +ring-network: link 0 [^\\n]* the storage 'active'");
            assertThat(n1.attempt("quorate doctor").output())
                    .doesNotContain("the storage 'standby', so", "transfer-network");

            n1.run("sed -i '/^migration:/s/10.10.10/10.10.30/' /etc/pve/datacenter.cfg");
            n1.await("quorate doctor", "transfer-network on n1, n2, n3: [^\\n]*migration network 10.10.30.0/24");
        } finally {
            n1.run("cp /root/datacenter.cfg /root/storage.cfg /etc/pve");
        }
    }

    @Test
    default void doctorReportsACongestedLinkUntilItRecovers() {
        var n1 = site().node(1);
        var n2 = site().node(2);
        n2.faults().limitBandwidth(10_000, LINK1);
        n2.run("systemd-run --collect --unit sink socat -u TCP-LISTEN:9 /dev/null");
        n1.run("systemd-run --collect --unit source socat -u /dev/zero TCP:" + n2.address(LINK1) + ":9,forever");
        try {
            n1.await(
                    "quorate doctor",
                    "WARNING +latency on n2: the round trip on link 1 to n1, n3 exceeds 5 ms.*"
                            + "WARNING +latency on n1, n3: the round trip on link 1 to n2 exceeds 5 ms");
        } finally {
            n1.run("systemctl stop source"); // The sink exits with its connection.
        }
        n1.await("quorate doctor | grep -c 'round trip on link 1'", "^0");
    }

    @Test
    default void doctorReportsAHostNameOnLoopback() {
        var n1 = site().node(1);
        try {
            n1.run("sed -i.saved 's/^192.168.15.1 /127.0.1.1 /' /etc/hosts");
            n1.await("quorate shell -c config:reload; quorate doctor", "host-name on n1: [^\\n]* 10.10.10.1\\n");
        } finally {
            n1.run("mv /etc/hosts.saved /etc/hosts");
            n1.await("quorate shell -c config:reload; cat /etc/pve/.members", "192.168.15.1\"");
        }
    }
}
