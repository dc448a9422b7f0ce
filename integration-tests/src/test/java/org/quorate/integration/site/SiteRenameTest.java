package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Renames nodes that are online, off and cut off. */
@Tag("system")
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteRenameTest extends OnRenamedSite {
    @Test
    @Order(1)
    void aDryRunListsTheChangesAndTheObstacles() {
        n2.run("mkdir -p /var/lib/ceph/osd/ceph-3; qm set 1000 --lock backup");
        var refused = n1.attempt("quorate cluster rename n2 alpha --dry-run");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output())
                .contains("on n2: this host has Ceph daemons (osd: ceph-3)", "guest 1000 is locked (backup)")
                .contains(
                        "edit storage.cfg", "edit ha/rules.cfg", "edit ha/fence.cfg", "edit user.cfg", "edit jobs.cfg")
                .contains("move nodes/n2/qemu-server/100.conf", "on n3: edit /etc/hosts", "on n2: set the host name");
        assertThat(n1.attempt("quorate cluster rename n2 alpha").output()).contains("nothing was changed");
        n2.run("rm -r /var/lib/ceph; qm unlock 1000");
        assertThat(n1.run("quorate cluster rename n2 alpha --dry-run")).contains("No obstacle");
        assertThat(n1.run("ls /etc/pve/nodes")).isEqualTo("n1\nn2\nn3\n");
    }

    @Test
    @Order(2)
    void theNodeRenamesItself() {
        assertThat(n2.run("quorate cluster rename n2 alpha")).endsWith("Node n2 is now alpha.\n");
        assertRenamed("alpha");
        assertUndisturbed();
        n2.await("openssl x509 -in /etc/pve/local/pve-ssl.pem -noout -ext subjectAltName", "DNS:alpha.*192.168.15.2");
        assertThat(n1.run("pvesh get /nodes/alpha/qemu/100/status/current --output-format json"))
                .contains("\"running\"");
    }

    @Test
    @Order(3)
    void aNodeThatIsOffLearnsItsOwnNameAndThatOfAnother() {
        n3.powerOff();
        assertThat(n1.run("quorate cluster rename n3 spare")).contains("It takes that name when it starts");
        assertThat(n1.attempt("quorate cluster rename n1 n3").output()).contains("n3 is a former name of spare");
        assertThat(n1.attempt("pvecm addnode n3 --link0 10.10.10.9 --link1 10.10.20.9")
                        .output())
                .contains("n3 is a former name of spare");
        n1.run("quorate cluster rename " + name + " second");
        n3.boot();
        site.awaitHealthy();
        assertThat(n3.run("hostname; cat /etc/hostname; readlink /etc/pve/local"))
                .isEqualTo("spare\nspare\nnodes/spare\n");
        assertRenamed("second");
        assertUndisturbed();
        n3.await("ha-manager status", "lrm spare \\((idle|active)");
    }

    @Test
    @Order(4)
    void aNodeThatIsCutOffKeepsItsGuestRunning() {
        var other = site.guest(101).storage("shared").startOn(n3);
        var claims = "/etc/pve/priv/plugin-state/volume-claims";
        n1.await("ls " + claims + "/spare", "101");
        n3.faults().cut(Network.LINK0, Network.LINK1);
        n1.awaitVotes(2);
        n1.run("quorate cluster rename spare third");
        n3.faults().heal();
        n3.await("hostname; quorate shell -c node:state", "^third\n.*name=third");
        site.awaitHealthy();
        assertThat(other.awaitProgress().messages()).isEmpty();
        n1.await("ls /etc/pve/nodes", "^n1\nsecond\nthird\n");
        assertThat(n1.run("find " + claims + " -type f")).contains("third/101").doesNotContain("spare");
        assertUndisturbed();
    }
}
