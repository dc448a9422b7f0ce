package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.packages.PackagedCluster.APT;
import static org.quorate.integration.packages.ProxmoxHosts.MEMBERS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Renames a stand-in Proxmox VE host with an HA service. Each test continues with the name of the previous one. */
@Tag("system")
@Tag("safety")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProxmoxRenameTest {
    private static final String RECORD = "/etc/pve/priv/plugin-state/node-rename";
    private static final String MOVING = "[ -e /etc/pve/nodes/$new/qemu-server/1000.conf ]";
    private static final String GUEST = "pgrep -f '^guest '";

    private ProxmoxHosts hosts;
    private Containers machines;
    private String name = "n2";
    private String guest = "";

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> hosts.printJournals());

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        hosts = ProxmoxHosts.boot(directory);
        machines = hosts.machines();
        hosts.setUp();
        machines.powerOff(4);
        for (int host : MEMBERS) {
            hosts.withoutHa(host, APT + "-o Dpkg::Use-Pty=0 install quorate-pve");
            hosts.awaitVotes(host, 3);
        }
        hosts.awaitWorkload();
        machines.type(2, "for id in $(seq 1000 1499); do echo 'memory: 16' >/etc/pve/qemu-server/$id.conf; done");
        guest = machines.type(2, GUEST);
        MEMBERS.forEach(hosts::takeLog);
    }

    @AfterAll
    void stop() throws IOException {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    @Order(1)
    void theHostRenamesItself() {
        machines.await(1, "ls /var/lib/rrdcached/db/pve-node-9.0", "n2");
        var graph = machines.type(1, "stat -c %i /var/lib/rrdcached/db/pve-node-9.0/n2");
        assertThat(machines.type(1, "quorate cluster rename n2 alpha --dry-run"))
                .contains("edit ha/manager_status", "on n3: stop pve-ha-lrm", "No obstacle");
        assertThat(machines.type(2, "quorate cluster rename n2 alpha")).contains("Node n2 is now alpha.");
        assertRenamed("alpha");
        assertThat(machines.type(2, GUEST)).isEqualTo(guest);
        assertThat(machines.type(1, "stat -c %i /var/lib/rrdcached/db/pve-node-9.0/alpha"))
                .isEqualTo(graph);
    }

    @Test
    @Order(2)
    void aKillAtAnyStepEndsInTheNewState() {
        var configured = "grep -q \"name: $new$\" /etc/pve/corosync.conf";
        killAt("prepared", 3, "[ -e %s/prepared ] || %s".formatted(RECORD, configured));
        killAt("committed", 3, "[ -e %s/committed ]".formatted(RECORD));
        killAt("configured", 3, configured);
        killAt("restarting", 2, "grep -q $new /etc/hosts");
        killAt("moving", 3, MOVING);
        killAt("ended", 3, configured + " && [ ! -e %s/committed ]".formatted(RECORD));
    }

    /** Kills the coordinator and the renamed node together. */
    private void killAt(String next, int observer, String condition) {
        var killers = List.of(1, 2).stream()
                .map(host -> machines.start(
                        host,
                        "pid=$(systemctl show --value -p MainPID quorate)\n"
                                + "until [ -e /share/%s ]; do sleep 0.02; done; kill -9 $pid".formatted(next)))
                .toList();
        var trigger = machines.start(
                observer, "new=%s; until %s; do sleep 0.02; done; touch /share/$new".formatted(next, condition));
        var command = "quorate cluster rename " + name + " " + next;
        assertThat(machines.attempt(3, command).output()).contains("is now " + next);
        assertThat(trigger.finish().exitCode()).isZero();
        killers.forEach(killer -> assertThat(killer.finish().exitCode()).isZero());
        MEMBERS.forEach(host -> hosts.awaitVotes(host, 3));
        assertThat(machines.type(3, command)).contains("is now " + next);
        assertRenamed(next);
        assertThat(machines.type(2, GUEST)).isEqualTo(guest);
    }

    @Test
    @Order(3)
    void haStaysStoppedAfterAPowerFailureUntilTheRenameIsComplete() {
        var command = "quorate cluster rename " + name + " last";
        var interrupted = machines.start(3, command);
        machines.type(1, "new=last; until grep -q \"name: $new$\" /etc/pve/corosync.conf; do sleep 0.02; done");
        MEMBERS.forEach(machines::cutPower);
        var _ = interrupted.finish();
        MEMBERS.forEach(machines::powerOn);
        MEMBERS.forEach(machines::awaitBoot);
        MEMBERS.forEach(host -> hosts.awaitVotes(host, 3));
        assertThat(machines.type(1, command)).contains("is now last");
        assertRenamed("last");
    }

    private void assertRenamed(String next) {
        var previous = name;
        name = next;
        assertThat(machines.type(2, "hostname; readlink /etc/pve/local; ls /etc/pve/qemu-server/ | wc -l"))
                .isEqualTo("%1$s\nnodes/%1$s\n501\n".formatted(next));
        machines.await(
                1,
                "cat /etc/pve/ha/manager_status",
                "\"vm:102\": \\{\"node\": \"" + next + "\", \"state\": \"started\"");
        machines.await(1, "cat /etc/pve/.members", "\"" + next + "\": \\{[^}]*192.168.15.2");
        assertThat(machines.type(1, "ls /etc/pve/nodes").lines()).containsExactlyInAnyOrder("n1", next, "n3");
        assertThat(machines.type(2, "openssl x509 -in /etc/pve/local/pve-ssl.pem -noout -ext subjectAltName"))
                .contains("DNS:" + next)
                .doesNotContain(previous);
        hosts.awaitWorkload();
        for (int host : MEMBERS) {
            assertThat(
                            machines.type(
                                    host,
                                    "systemctl is-enabled pve-ha-lrm pve-ha-crm pvescheduler pvestatd; ps -o stat= -C pve-firewall"))
                    .matches("(enabled\n){4}[^T].*\n");
            assertThat(hosts.takeLog(host)).noneMatch(line -> line.matches(".* (moved: |reset: |error: vm:).*"));
        }
    }
}
