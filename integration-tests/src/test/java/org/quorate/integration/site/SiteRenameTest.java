package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Renames the node of a writing VM under HA, with kills and a power failure. Each test continues with the names of the previous one. */
@Tag("system")
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteRenameTest extends OnSite {
    private static final String RECORD = "/etc/pve/priv/plugin-state/node-rename";
    private static final String MOVING = "[ -e /etc/pve/nodes/$new/qemu-server/1000.conf ]";
    private static final int STOPPED_GUESTS = 500;

    @SuppressWarnings("NullAway.Init")
    private static Guest guest;

    private static String name = "n2";
    private static String process = "";

    @BeforeAll
    static void createReferences() {
        site.enableFencing(Duration.ofSeconds(2));
        guest = site.guest(100).storage("shared").startOn(site.node(2));
        site.node(2).run("""
                cd /etc/pve
                for id in $(seq 1000 %d); do echo 'memory: 16' >qemu-server/$id.conf; done
                printf 'dir: only\\n\\tpath /srv/only\\n\\tnodes n2\\n\\tdisable\\n' >/tmp/only
                { cat storage.cfg; echo; cat /tmp/only; } >/tmp/storage.cfg
                cp /tmp/storage.cfg storage.cfg
                printf '[OPTIONS]\\nlog_level_in: info\\n' >local/host.fw
                printf 'vzdump: nightly\\n\\tschedule 2099-01-01\\n\\tnode n2\\n\\tall 1\\n\\tenabled 0\\n' >jobs.cfg
                pveum user add watcher@pve
                pveum acl modify /nodes/n2 --users watcher@pve --roles PVEAuditor
                ha-manager add vm:100
                ha-manager rules add node-affinity home --resources vm:100 --nodes n2:2,n1:1
                """.formatted(999 + STOPPED_GUESTS));
        site.node(1).await("ha-manager status", "vm:100 \\(n2, started\\)");
        process = process();
    }

    private static String process() {
        return site.node(2).run("pgrep -f '[q]emu-system'");
    }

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

    /** Kills the coordinator and the renamed node together, so the cluster also loses its quorum. */
    @Test
    @Order(3)
    void aKillAtAnyStepEndsInTheNewState() {
        var configured = "grep -q \"name: $new$\" /etc/pve/corosync.conf";
        // While HA is armed, it may fence a node that was killed.
        killAt("prepared", Duration.ofMinutes(5), n3, "[ -e %s/prepared ] || %s".formatted(RECORD, configured));
        killAt("committed", Duration.ofSeconds(2), n3, "[ -e %s/committed ]".formatted(RECORD));
        killAt("configured", Duration.ofSeconds(2), n3, configured);
        killAt("restarting", Duration.ofSeconds(2), n2, "grep -q $new /etc/hosts");
        killAt("moving", Duration.ofSeconds(2), n3, MOVING);
        killAt("ended", Duration.ofMinutes(5), n3, configured + " && [ ! -e %s/committed ]".formatted(RECORD));
    }

    private void killAt(String next, Duration fenceDelay, Node observer, String condition) {
        site.delayFencing(fenceDelay);
        var killers = List.of(n1, n2).stream()
                .map(node -> node.start("pid=$(systemctl show --value -p MainPID quorate)\n"
                        + "until [ -e /share/%s ]; do sleep 0.02; done; kill -9 $pid".formatted(next)))
                .toList();
        var trigger =
                observer.start("new=%s; until %s; do sleep 0.02; done; touch /share/$new".formatted(next, condition));
        var command = "quorate cluster rename " + name + " " + next;
        assertThat(n3.attempt(command).output()).contains("is now " + next);
        assertThat(trigger.finish().exitCode()).isZero();
        killers.forEach(killer -> assertThat(killer.finish().exitCode()).isZero());
        site.awaitHealthy();
        assertThat(n1.run(command)).contains("is now " + next);
        assertRenamed(next);
        assertUndisturbed();
    }

    @Test
    @Order(4)
    void aNodeThatIsOffLearnsItsOwnNameAndThatOfAnother() {
        n3.powerOff();
        assertThat(n1.run("quorate cluster rename n3 spare")).contains("It takes that name when it starts");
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
    @Order(5)
    void aPowerFailureOfAllNodesEndsInTheNewState() {
        long written = guest.awaitProgress().writes();
        site.delayFencing(Duration.ofMinutes(5));
        var command = n3.start("quorate cluster rename " + name + " last");
        n1.run("new=last; until %s; do sleep 0.02; done".formatted(MOVING));
        site.nodes().forEach(Node::cutPower);
        var _ = command.finish();
        site.recover();
        assertThat(n1.run("quorate cluster rename " + name + " last")).contains("is now last");
        assertRenamed("last");
        var status = guest.awaitProgress();
        assertThat(status.found()).isGreaterThanOrEqualTo(written);
        assertThat(status.messages()).isEmpty();
        assertThat(List.of(n1, n3))
                .allMatch(node -> node.attempt("pgrep -f '[q]emu-system'").exitCode() == 1);
    }

    private void assertRenamed(String next) {
        var previous = name;
        name = next;
        assertThat(n2.run("hostname; cat /etc/hostname; readlink /etc/pve/local"))
                .isEqualTo("%1$s\n%1$s\nnodes/%1$s\n".formatted(next));
        for (var node : site.nodes()) {
            node.await("getent hosts " + next, "^192.168.15.2 ");
        }
        assertThat(
                        n1.run(
                                "cd /etc/pve; cat storage.cfg jobs.cfg user.cfg ha/rules.cfg ha/fence.cfg; ls nodes ha/claims/*"))
                .contains("nodes " + next + "\n", "node " + next + "\n", "/nodes/" + next + ":", next + ":2")
                .contains("node=" + next + " plug=2")
                .doesNotContainPattern("\\b" + previous + "\\b");
        assertThat(n2.run("cd /etc/pve; ls qemu-server/ | wc -l; cat local/host.fw"))
                .startsWith((STOPPED_GUESTS + 1) + "\n")
                .contains("log_level_in");
        n1.await("ha-manager status", "fencing armed.*vm:100 \\(" + next + ", started\\)");
    }

    private void assertUndisturbed() {
        assertThat(guest.awaitProgress().messages()).isEmpty();
        assertThat(process()).isEqualTo(process);
        assertThat(n1.run("ls /etc/pve/ha; quorate timeline")).doesNotContain("fenced", "was paused");
    }
}
