package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.packages.PackagedCluster.APT;
import static org.quorate.integration.packages.ProxmoxHosts.MEMBERS;
import static org.quorate.integration.packages.ProxmoxHosts.START_HA;
import static org.quorate.integration.packages.ProxmoxHosts.STOP_HA;
import static org.quorate.integration.packages.Renumbering.COMMAND;
import static org.quorate.integration.packages.Renumbering.STEPS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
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

/** Moves stand-in Proxmox VE hosts to other subnets, under writes and lock renewals. Each test starts in the usual subnets. */
@Tag("system")
@Tag("safety")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProxmoxReaddressTest {
    private static final Set<Integer> ALL = Set.copyOf(MEMBERS);

    private ProxmoxHosts hosts;
    private Containers machines;
    private Renumbering addresses;

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> hosts.printJournals());

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        hosts = ProxmoxHosts.boot(directory);
        machines = hosts.machines();
        hosts.setUp();
        machines.powerOff(4);
        addresses = new Renumbering(machines::type, "eth0");
        addresses.addAddresses();
        addresses.writeFile(ALL);
        for (int host : MEMBERS) {
            hosts.withoutHa(host, APT + "-o Dpkg::Use-Pty=0 install quorate-pve");
            hosts.awaitVotes(host, 3);
            if (host == 1) {
                assertThat(machines.attempt(1, COMMAND).output()).contains("obstacle: n2, n3: runs corosync");
            }
        }
        hosts.awaitWorkload();
    }

    @AfterAll
    void stop() throws IOException {
        if (machines != null) {
            machines.close();
        }
    }

    private List<String> takeLogs() {
        return MEMBERS.stream().flatMap(host -> hosts.takeLog(host).stream()).toList();
    }

    @Test
    @Order(1)
    void theDaemonsDoNotNoticeAMove() {
        takeLogs();
        hosts.keepingLocks(3, () -> {
            addresses.move(ALL);
            addresses.move(Set.of(1, 2));
            addresses.move(Set.of());
        });
        hosts.awaitWorkload();
        assertThat(takeLogs()).noneMatch(line -> line.matches(".* (error|reset|moved): .*"));
    }

    @Test
    @Order(2)
    void theCallingHostsNodeIsKilledAtEveryStep() {
        var guests = machines.typeOnEach(MEMBERS, "pgrep -af '^guest '");
        for (int step = 0; step < STEPS.size(); step++) {
            addresses.moveInterrupted(
                    step % 2 == 0 ? ALL : Set.of(),
                    STEPS.get(step),
                    "kill -KILL $(</var/lib/quorate/run/quorate.pid)",
                    () -> {});
            hosts.awaitWorkload();
        }
        assertThat(takeLogs()).noneMatch(line -> line.matches(".* (reset|moved): .*"));
        assertThat(machines.typeOnEach(MEMBERS, "pgrep -af '^guest '")).isEqualTo(guests);
    }

    @Test
    @Order(3)
    void theClusterBootsInOtherSubnets() {
        addresses.writeFile(ALL);
        machines.typeOnEach(MEMBERS, STOP_HA);
        MEMBERS.forEach(addresses::removeUsualAddresses);
        MEMBERS.forEach(machines::cutPower);
        MEMBERS.forEach(machines::powerOn);
        MEMBERS.forEach(host -> hosts.awaitSuccess(host, "systemctl is-active pve-cluster corosync"));

        machines.type(2, "systemctl stop quorate; " + COMMAND + " --offline; systemctl start --no-block corosync");
        machines.type(1, COMMAND + " --offline");
        machines.type(3, COMMAND + " --offline");

        addresses.awaitState(ALL);
        machines.typeOnEach(MEMBERS, START_HA);
        hosts.awaitWorkload();
    }
}
