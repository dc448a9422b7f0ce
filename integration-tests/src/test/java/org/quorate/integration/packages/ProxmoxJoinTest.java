package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.packages.PackagedCluster.APT;
import static org.quorate.integration.packages.ProxmoxHosts.STOP_HA;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The converted stand-in host n4 joins a cluster of unconverted hosts with its guests. */
@Tag("system")
@Tag("safety")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxmoxJoinTest {
    private static final String STAGED = "/var/lib/quorate/state/guest-import";

    private ProxmoxHosts hosts;
    private Containers machines;
    private String arguments = "";

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> hosts.printJournals());

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        hosts = ProxmoxHosts.boot(directory);
        machines = hosts.machines();
        hosts.setUp();
        machines.type(4, STOP_HA + "; " + APT + "-o Dpkg::Use-Pty=0 install quorate-pve");
        var fingerprint = machines.type(1, "openssl x509 -in /etc/pve/local/pve-ssl.pem -noout -fingerprint -sha256");
        arguments = " n1 --fingerprint " + fingerprint.strip().split("=", 2)[1]
                + " --link0 10.10.10.4 --link1 10.10.20.4 --keep-guests </opt/site/password";
    }

    @AfterAll
    void stop() throws IOException {
        if (machines != null) {
            machines.close();
        }
    }

    /** Makes n4 a standalone host with two guests, and removes its traces from the cluster. */
    @BeforeEach
    void separate() {
        machines.type(4, """
                systemctl stop pve-cluster corosync
                rm -f /var/lib/pve-cluster/config.db /etc/corosync/{corosync.conf,authkey} /run/pvecm-pause*
                systemctl start pve-cluster
                pvecm updatecerts
                cd /etc/pve
                mkdir firewall
                echo 'scsi0: own:200/vm-200-disk-0.raw' >qemu-server/200.conf
                echo 'hostname: container' >lxc/201.conf
                echo '[RULES]' >firewall/200.fw
                printf 'dir: own\\n\\tpath /srv/own\\n' >storage.cfg
                printf 'user:joe@pve:1:0::::::\\npool:web::200::\\n' >user.cfg
                """);
        hosts.awaitSuccess(1, """
                cd /etc/pve
                if grep -q 'name: n4' corosync.conf; then pvecm delnode n4; fi
                rm -rf nodes/n4 firewall storage.cfg user.cfg""");
        machines.await(1, "grep -c n4 /etc/pve/.members || true", "^0\n");
    }

    private String join() {
        return "quorate pvecm add" + arguments;
    }

    /** Starts the join in a process group of its own, and returns when Proxmox VE's pvecm waits before a step. */
    private void joinUntil(String step) {
        machines.type(4, """
                rm -f /run/pvecm-pause*
                touch /run/pvecm-pause-%s
                setsid %s >join.log 2>&1 &
                echo $! >join.pid
                until [ -e /run/pvecm-paused-%s ]; do kill -0 $! || { cat join.log; exit 1; }; sleep 0.1; done
                """.formatted(step, join(), step));
    }

    private void killJoin() {
        machines.type(4, "kill -KILL -- -$(cat join.pid); rm /run/pvecm-pause*");
    }

    private void assertJoined() {
        hosts.awaitVotes(4, 4);
        hosts.awaitSuccess(4, "test ! -e " + STAGED + "; test -s /etc/pve/local/pve-ssl.pem");
        assertThat(machines.type(1, "cd /etc/pve; cat storage.cfg user.cfg firewall/200.fw nodes/n4/*/20?.conf"))
                .contains("nodes n4", "pool:web::200:", "[RULES]", "vm-200-disk-0", "hostname: container")
                .doesNotContain("joe");
        machines.await(4, "ps -o stat= -C pve-firewall", "^[^T]");
        hosts.awaitWorkload();
    }

    @Test
    void collisionsStopTheJoinAndTheTaskJoinsWithoutThem() {
        machines.type(4, "echo 'name: twin' >/etc/pve/qemu-server/101.conf");
        machines.type(1, "printf 'dir: own\\n\\tpath /srv/other\\n' >/etc/pve/storage.cfg");
        var refused = machines.attempt(4, join() + " --force");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output()).contains("VM 101 on n1", "/srv/own here, /srv/other there", "nothing was changed");

        machines.type(4, "rm /etc/pve/qemu-server/101.conf");
        machines.type(1, "rm /etc/pve/storage.cfg");
        assertThat(machines.type(4, join() + " --dry-run")).contains("import CT 201", "n4 can join");
        machines.type(4, "test ! -e " + STAGED + "; test ! -e /etc/pve/local/keep-guests");
        assertThat(machines.type(1, "cat /etc/pve/corosync.conf")).doesNotContain("n4");

        hosts.undisturbed(4, """
                task=$(quorate cluster join --password%s | grep ^UPID)
                until grep '^TASK ' "/var/lib/quorate/log/tasks/$task"; do sleep 0.2; done
                grep 'TASK OK' "/var/lib/quorate/log/tasks/$task"
                """.formatted(arguments));
        assertJoined();
        assertThat(machines.type(4, "journalctl -b -u pve-firewall")).contains("SIGSTOP");
    }

    @Test
    void aJoinThatIsKilledAtEachStepIsCompletedByRepeatingIt() {
        var guest = machines.type(4, "pgrep -f '^guest '");
        for (var step : List.of("addnode", "configure", "stop")) {
            joinUntil(step);
            killJoin();
            machines.type(4, "echo '# " + step + "' >>/etc/pve/qemu-server/200.conf");
        }
        for (var step : List.of("delete", "start")) {
            joinUntil(step);
            killJoin();
        }
        assertThat(machines.type(4, join())).contains("pools are imported");
        assertJoined();
        assertThat(machines.type(1, "cat /etc/pve/nodes/n4/qemu-server/200.conf"))
                .contains("# addnode", "# configure", "# stop");

        separate();
        joinUntil("certificates");
        killJoin();
        machines.type(4, "kill -KILL $(systemctl show --value --property MainPID quorate)");
        machines.await(4, join(), "pools are imported");
        assertJoined();
        assertThat(machines.type(4, "pgrep -f '^guest '")).isEqualTo(guest);
    }

    @Test
    void proxmoxPvecmMayOutliveTheCommandAndALateChangeIsKept() {
        joinUntil("stop");
        machines.type(4, """
                kill -KILL $(cat join.pid)
                echo 'name: late' >/etc/pve/qemu-server/202.conf
                rm /run/pvecm-pause*""");
        machines.await(1, "cat /etc/pve/nodes/n4/qemu-server/202.conf", "name: late");

        // Proxmox VE's pvecm dies when it next writes to the command's pipe, so its last steps need a repetition.
        machines.type(4, join());
        assertJoined();
    }

    @Test
    void aPowerFailureEndsInTheOldOrTheNewState() {
        joinUntil("delete");
        powerCycle();
        hosts.awaitSuccess(4, "test -e /etc/pve/qemu-server/200.conf; test ! -e /etc/pve/corosync.conf");

        joinUntil("start");
        powerCycle();
        assertJoined();
        machines.await(4, "journalctl -b", "Started .*/startall");
        machines.type(4, STOP_HA);
    }

    private void powerCycle() {
        machines.cutPower(4);
        machines.powerOn(4);
        machines.awaitBoot(4);
    }
}
