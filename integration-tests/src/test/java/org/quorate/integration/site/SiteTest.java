package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;
import static org.quorate.integration.site.Network.MANAGEMENT;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.integration.packages.Debian;

/** Shows each part of the reference site, and that its faults take effect. */
@Tag("system")
@Tag("safety")
class SiteTest extends OnSite implements DoctorCases, ManagementNetworkCases, PamCases, ProtectionCases, UnitNameCases {
    /** The exit code of {@code timeout}. */
    private static final int TIMED_OUT = 124;

    /** Counts the node's threads in {@code clock_nanosleep}, where a delayed fsync waits. The JVM's idle threads use other calls. */
    private static final String SLEEPING_THREADS =
            "grep -ls '^230 ' /proc/$(systemctl show -P MainPID quorate)/task/*/syscall | wc -l";

    @Test
    void packagedNodesReturnAfterAShutdownAndAPowerCut() {
        var release = Debian.selected();
        assertThat(
                        n3.run(
                                "cat /etc/os-release /proc/1/comm; qemu-system-x86_64 --version; dpkg --status quorate | grep Status"))
                .contains("VERSION_CODENAME=" + release.suite(), "\nsystemd\n", "install ok installed")
                .contains("QEMU emulator version " + (release == Debian.TRIXIE ? "10." : "7.2"));

        n3.powerOff();
        n1.awaitVotes(2);
        n1.await("echo missed >/etc/pve/while-off; echo written", "^written");
        changeConfiguration("s/^totem {/&\\n  max_messages: 20/");
        n3.boot();
        n3.await("cat /etc/pve/while-off", "^missed");

        n3.cutPower();
        assertThat(n3.attempt("true").output()).contains("not running");
        n1.awaitVotes(2);
        n3.boot();
        n1.awaitVotes(3);
    }

    /** Edits corosync.conf with a sed script, and waits until n2 uses the result. */
    private void changeConfiguration(String script) {
        n1.run("""
                version=$(sed -n 's/.*config_version: //p' /etc/corosync/corosync.conf)
                sed -e '%s' -e "s/config_version: .*/config_version: $((version + 1))/" /etc/corosync/corosync.conf >/root/next.conf
                pvecm config apply /root/next.conf""".formatted(script));
        n2.await("cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf && echo same", "^same");
    }

    /** The outdated node knows no address at which a member still listens. */
    @Test
    void aNodeFollowsAClusterThatHasMovedToOtherNetworksBehindItsFirewall() {
        n1.run("""
                mkdir -p /etc/pve/firewall
                printf '[OPTIONS]\\nenable: 1\\n' >/etc/pve/firewall/cluster.fw""");
        for (var node : site.nodes()) {
            node.run("quorate shell -c 'settings:set org.quorate.firewall enforce true'");
            node.await("quorate firewall status", "State: +active");
        }
        n3.powerOff();
        n1.awaitVotes(2);
        changeConfiguration("s/ring0_addr: 10.10.10/ring0_addr: 192.168.15/; /ring1_addr/d; /interface {/,/}/d");
        n1.await("corosync-cfgtool -s", "addr\\s*= " + n1.address(MANAGEMENT));
        n3.boot();
        n3.awaitVotes(3);

        n3.powerOff();
        n1.awaitVotes(2);
        changeConfiguration("s/ring0_addr: 192.168.15.\\(.\\)/&\\n    ring1_addr: 10.10.20.\\1/");
        n3.boot();
        n3.awaitVotes(3);
        changeConfiguration("s/ring0_addr: 192.168.15/ring0_addr: 10.10.10/");
        n1.run("rm /etc/pve/firewall/cluster.fw");
    }

    @Test
    void theThreeNetworksFailSeparately() {
        assertThat(n2.run("ls /sys/class/net")).contains("vmbr0");
        assertThat(n2.run("hostname -i")).isEqualTo(n2.address(MANAGEMENT) + "\n");
        assertThat(n1.run("cat /etc/pve/corosync.conf"))
                .contains("ring0_addr: " + n2.address(LINK0), "ring1_addr: " + n2.address(LINK1))
                .doesNotContain(n2.address(MANAGEMENT));

        n2.faults().cut(MANAGEMENT, LINK0);
        assertThat(reaches(n2, MANAGEMENT, 100)).isFalse();
        n1.await("corosync-cfgtool -s", "LINK ID 0.*2:\\s+disconnected.*LINK ID 1.*2:\\s+connected");
        n2.await("echo sent >/etc/pve/over-link1; echo written", "^written");
        n1.await("cat /etc/pve/over-link1", "^sent");

        n2.faults().restore(MANAGEMENT);
        n2.faults().cut(LINK1);
        n1.awaitVotes(2);
        n2.await("pvecm status", "Quorate: +No");
        assertThat(reaches(n2, MANAGEMENT, 100)).isTrue();
    }

    @Test
    void aSickNodeHasEachSymptomUntilItIsHealed() {
        var faults = n3.faults();
        faults.dropAbove(300, MANAGEMENT);
        assertThat(reaches(n3, MANAGEMENT, 300)).isTrue();
        assertThat(reaches(n3, MANAGEMENT, 301)).isFalse();
        faults.heal();
        assertThat(reaches(n3, MANAGEMENT, 301)).isTrue();

        faults.dropShare(30, MANAGEMENT);
        // A reply needs two packets, so 98 are expected, with a standard deviation of 7.
        assertThat(repliesToBurst(200, 100)).isBetween(50, 150);
        faults.heal();

        faults.limitBandwidth(100, MANAGEMENT);
        // The burst overflows the queue of the slow port.
        assertThat(repliesToBurst(50, 1400)).isBetween(1, 49);
        faults.heal();
        assertThat(repliesToBurst(50, 1400)).isEqualTo(50);

        var sync = "touch /root/file; timeout 1 sync /root/file";
        faults.slowFsync(Duration.ofSeconds(2));
        assertThat(n3.attempt(sync).exitCode()).isEqualTo(TIMED_OUT);
        n3.run("sync /root/file");

        faults.heal();
        n3.await(SLEEPING_THREADS, "^0\n");
        faults.freezeFsync();
        var blocked = n3.start("sync --data /root/file");
        n1.start("echo written >/etc/pve/while-frozen");
        n3.await(SLEEPING_THREADS, "^[1-9]");
        assertThat(n3.attempt(sync).exitCode()).isEqualTo(TIMED_OUT);
        assertThat(blocked.process().isAlive()).isTrue();
        faults.heal();
        blocked.output();
        n3.await("cat /etc/pve/while-frozen", "^written");

        faults.limitCpu(50);
        for (int frozen : List.of(1, 0, 1)) {
            n3.await("cat $(findmnt -no TARGET -t cgroup2)/cgroup.events", "frozen " + frozen);
        }
        faults.limitCpu(0);
        n1.awaitVotes(2);
        faults.heal();
        n1.awaitVotes(3);
    }

    /** Returns whether n1 gets a reply to an IP packet of this size. */
    private boolean reaches(Node node, Network network, int bytes) {
        return n1.attempt("ping -q -c 1 -w 3 -s %d %s".formatted(bytes - 28, node.address(network)))
                        .exitCode()
                == 0;
    }

    /** Sends pings from n1 to n3 without waiting for replies. */
    private int repliesToBurst(int count, int bytes) {
        var ping = "ping -q -W 3 -c %1$d -l %1$d -s %2$d %3$s".formatted(count, bytes, n3.address(MANAGEMENT));
        return Integer.parseInt(n1.run(ping + " | grep -oP '\\d+(?= received)'").strip());
    }
}
