package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.packages.Renumbering.COMMAND;

import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Moves the site to other subnets. Each test starts in the usual ones. */
@Tag("system")
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReaddressSiteTest extends OnMovingSite {
    @Test
    @Order(1)
    void allNodesMoveWithoutAChangeOfMembership() {
        addresses.writeFile(ALL);
        n1.run("echo 'migration: secure,network=192.168.15.0/24' >/etc/pve/datacenter.cfg");
        assertThat(n1.attempt(COMMAND + " --dry-run").output())
                .contains(
                        "change: corosync.conf: link 1 of n2: 10.10.20.2 -> 10.20.20.2",
                        "change: n3: /etc/hosts: n1: 192.168.15.1 -> 192.168.25.1",
                        "warning: datacenter.cfg:1: 192.168.15.0/24",
                        "obstacle: n1: the machine does not have the address 10.20.10.1",
                        "obstacle: n3: the machine does not have the address 192.168.25.3");
        n1.run("rm /etc/pve/datacenter.cfg");
        addresses.addAddresses();
        assertThat(n1.run(COMMAND + " --dry-run")).contains("no obstacles");
        addresses.awaitState(Set.of());

        var ring = "pvecm status | grep 'Ring ID'";
        var before = n1.run(ring);
        whileTheGuestWrites(() -> {
            addresses.move(ALL);
            assertThat(n2.run("pvecm token")).contains("add 192.168.25.2:8006");
            n1.await("pvesh get /cluster/config/join --output-format json", "\"pve_addr\":\"192.168.25.2\"");
            n1.await(
                    "curl -fsS --cacert /etc/pve/pve-root-ca.pem https://192.168.25.2:8006/api2/json/access/ticket",
                    "data");
            n2.await("nft list table inet quorate | grep -w 22", "192\\.168\\.25\\.0/24");
            n1.run("pvesh get /nodes/n2/time");
            addresses.move(Set.of(1, 2));
            addresses.move(Set.of());
        });
        assertThat(n1.run(ring)).isEqualTo(before);
    }

    @Test
    @Order(2)
    void aLinkThatDoesNotWorkIsReverted() {
        n3.run("ip address add 10.99.20.3/24 dev eth2");
        var answer = n1.attempt("quorate cluster readdress --node n3 --link1 10.99.20.3");
        assertThat(answer.exitCode()).isOne();
        assertThat(answer.output()).contains("n2: link 1 does not reach 10.99.20.3", "nothing was changed");
        addresses.awaitState(Set.of());
    }

    @Test
    @Order(3)
    void aNodeThatIsOffFollowsWhenItReturns() {
        addresses.addAddresses();
        n3.powerOff();
        addresses.writeFile(ALL);
        assertThat(n1.attempt(COMMAND).output()).contains("obstacle: n3 is offline");
        assertThat(n1.run(COMMAND + " --force")).contains("n3 is offline, and follows when it returns");
        n3.boot();
        addresses.awaitState(ALL);
        addresses.move(Set.of());
    }

    @Test
    @Order(4)
    void theClusterBootsInOtherSubnets() {
        addresses.addAddresses();
        long written = guest.awaitProgress().writes();
        addresses.writeFile(ALL);
        assertThat(n1.attempt(COMMAND + " --offline").output()).contains("obstacle: this node is quorate");
        site.nodes().forEach(Node::cutPower);
        for (var node : site.nodes()) {
            node.faults().cut(Network.values());
            node.boot();
            addresses.removeUsualAddresses(node.id());
            node.run("ip address add 192.168.15.1%d/24 dev vmbr0".formatted(node.id())); // to reach the guest
            node.cutPower();
            node.faults().heal();
        }

        n2.boot();
        assertThat(n2.run("systemctl stop quorate; " + COMMAND + " --offline")).contains("has the new addresses");
        n2.cutPower();
        n1.boot();
        assertThat(n1.attempt(COMMAND).output()).contains("add --offline on each node");
        assertThat(n1.run(COMMAND + " --offline")).contains("the node restarts");
        n1.cutPower();
        n3.boot(); // is never given the file
        n1.powerOn();
        n2.powerOn();

        addresses.awaitState(ALL);
        assertThat(n3.run(COMMAND + " --offline")).contains("has these addresses already");
        assertThat(n1.run("pvecm status")).containsPattern("Expected votes: +3");
        assertThat(n1.run("quorate file conflicts --json").strip()).isEqualTo("[]");
        var status = guest.awaitProgress();
        assertThat(status.messages()).isEmpty();
        assertThat(status.found()).isGreaterThanOrEqualTo(written);
    }
}
