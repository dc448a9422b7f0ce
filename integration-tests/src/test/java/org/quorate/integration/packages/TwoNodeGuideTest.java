package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.packages.PackagedCluster.PASSWORD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Requires;
import org.quorate.plugin.kit.redfish.RedfishMock;

/** Runs the commands of {@code docs/guide/two-node.md} on two machines with the packages. */
@Tag("system")
@Tag("safety")
class TwoNodeGuideTest {
    private static final List<Integer> BOTH = List.of(1, 2);
    private static final String OCF = "/usr/lib/ocf";
    private static final String DRBD = "/share/drbd-stand-in ";

    @TempDir
    Path directory;

    @AutoClose
    private PackagedCluster cluster;

    @AutoClose
    private ContainerBmc ilo1;

    @AutoClose
    private ContainerBmc ilo2;

    private Containers machines;
    private GuidePage guide;

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> printJournals());

    @BeforeEach
    void provideTheHardware() throws IOException, GeneralSecurityException {
        Requires.programs(OCF + "/resource.d/heartbeat/Dummy");
        guide = new GuidePage("two-node.md");
        cluster = new PackagedCluster(directory, BOTH.size());
        machines = cluster.machines();
        ilo1 = new ContainerBmc(machines, 1);
        ilo2 = new ContainerBmc(machines, 2);
        ilo1.connect("192.168.15.11", BOTH);
        ilo2.connect("192.168.15.12", BOTH);
        Files.write(machines.share().resolve("lun"), new byte[4 << 20]);
        Command.of("cp", "-aL", OCF, machines.share().toString()).output();
        Command.of("cp", "src/test/drbd/stand-in", machines.share() + "/drbd-stand-in")
                .output();
        machines.typeOnEach(BOTH, """
                echo 'L /dev/disk/by-id/quorum - - - - /share/lun' >/etc/tmpfiles.d/lun.conf
                echo 'd /run/resource-agents' >/etc/tmpfiles.d/resource-agents.conf
                systemd-tmpfiles --create lun.conf resource-agents.conf
                ln -s /share/ocf /usr/lib/ocf
                """);
        cluster.install();
    }

    private void printJournals() {
        if (cluster != null) {
            cluster.printJournals();
        }
    }

    @Test
    void theClusterSurvivesTheLossOfANode() {
        createTheCluster();
        addTheQuorumDisk();
        configureFencing();
        mirrorTheDisks();
        turnOnTheFirewall();
        testAFailure();
        resolveASplitBrain();
    }

    private void createTheCluster() {
        var blocks = guide.blocks("Create the cluster", 2);
        machines.await(1, "quorate shell -c rest:port </dev/null", "^8006");
        machines.type(1, blocks.getFirst());
        machines.type(2, "printf 'yes\\n%s\\n' | %s".formatted(PASSWORD, blocks.getLast()));
        cluster.awaitVotes(1, 2);
    }

    private void addTheQuorumDisk() {
        machines.type(1, guide.blocks("Add the quorum disk", 1).getFirst());
        BOTH.forEach(machine -> cluster.awaitVotes(machine, 3));
    }

    private void configureFencing() {
        var blocks = guide.blocks("Configure fencing", 2);
        machines.type(1, "echo '%s' >ilo1.pw; echo mistyped >ilo2.pw".formatted(RedfishMock.PASSWORD));
        machines.type(1, blocks.getFirst().replace("FP1", ilo1.fingerprint()).replace("FP2", ilo2.fingerprint()));

        var refused = machines.attempt(1, blocks.getLast());
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("device ilo2 failed").doesNotContain("device ilo1");
        machines.type(1, "test ! -e /etc/pve/ha/fence.cfg; cp ilo1.pw /etc/pve/priv/fence/ilo2.pw");

        assertThat(machines.type(1, blocks.getLast())).contains("ilo2");
        machines.await(2, "ls /etc/pve/ha", "fence.cfg\n");
        assertThat(ilo2.resets()).isEmpty();
    }

    private void mirrorTheDisks() {
        machines.type(1, DRBD + "create /share/drbd n1=/share/drbd-n1 n2=/share/drbd-n2");
        machines.typeOnEach(
                BOTH, "quorate shell -c \"settings:set org.quorate.storage.drbd root /share/drbd-$(hostname)\"");
        var status = guide.blocks("Mirror the guest disks", 2).getLast();
        machines.await(2, status, "connected +n1 +Primary.*connected +n2 +Primary");
    }

    private void turnOnTheFirewall() {
        var blocks = guide.blocks("Turn on the firewall", 2);
        machines.type(2, "systemd-run systemd-socket-activate -l 7788 -l 7789 --accept true");
        machines.await(1, connect(7789), "^open");

        machines.type(1, blocks.getFirst());
        machines.typeOnEach(BOTH, blocks.getLast());
        BOTH.forEach(machine -> machines.await(machine, "quorate firewall status", "State: +active"));
        assertThat(machines.type(1, connect(7788))).isEqualTo("open\n");
        assertThat(machines.type(1, connect(7789))).isEqualTo("closed\n");
        cluster.awaitReplication(1, 2);
    }

    private static String connect(int port) {
        return "timeout 2 bash -c ': </dev/tcp/10.10.20.2/%d' 2>/dev/null && echo open || echo closed".formatted(port);
    }

    private void testAFailure() {
        var blocks = guide.blocks("Test a failure", 4);
        machines.type(1, blocks.get(0));
        machines.await(1, "ha-manager status", "ocf:trial \\(n., started\\)");
        machines.attempt(1, blocks.get(1));
        machines.await(1, "ha-manager status", "ocf:trial \\(n2, started\\)");

        // The interfaces outlive the container, so the next boot must raise them as a machine's would.
        machines.type(2, """
                printf '[Service]\\nExecStartPre=ip link set eth0 up\\nExecStartPre=ip link set eth1 up\\n' \\
                    >/etc/systemd/system/quorate.service.d/network.conf
                """);
        machines.type(2, blocks.get(2));
        Await.until("n2 is fenced", () -> ilo2.resets().contains("ForceOff"));
        machines.await(1, "ha-manager status", "ocf:trial \\(n1, started\\)");
        cluster.awaitVotes(2, 3);
        assertThat(ilo2.resets()).containsExactly("ForceOff", "On");
        assertThat(ilo1.resets()).isEmpty();
        assertThat(machines.type(1, blocks.get(3))).contains("ilo2");
    }

    private void resolveASplitBrain() {
        machines.type(1, DRBD + "link /share/drbd down; " + DRBD + "link /share/drbd up");
        machines.await(1, "quorate doctor", "split brain");
        machines.type(1, "echo y | " + guide.blocks("Resolve a split brain", 1).getFirst());
        assertThat(machines.type(1, "cat /share/drbd.log")).contains("n2: drbdadm -- --discard-my-data connect r0");
        machines.await(1, "quorate shell -c drbd:status", "connected +n1 +Primary.*connected +n2 +Primary");
    }
}
