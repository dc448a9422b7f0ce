package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.packages.PackagedCluster.ALL;
import static org.quorate.integration.packages.PackagedCluster.APT;
import static org.quorate.integration.packages.PackagedCluster.PASSWORD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/** Types the procedures of Proxmox VE's manuals on machines with the packages, from installation to purge. */
@Tag("system")
class ProceduresTest {
    @TempDir
    Path directory;

    private PackagedCluster cluster;
    private Containers machines;

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> printJournals());

    @BeforeEach
    void boot() throws IOException {
        cluster = new PackagedCluster(directory);
        machines = cluster.machines();
    }

    @AfterEach
    void remove() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void printJournals() {
        if (cluster != null) {
            cluster.printJournals();
        }
    }

    @Test
    void fromInstallationToPurge() throws IOException {
        install();
        createAndAdd();
        setUpSsh();
        moveToSeparateNetwork();
        addSecondRing();
        upgradeUnderLoad();
        separateNode();
        deleteNodeWithoutQuorum();
        removeAndPurge();
    }

    @Test
    void withRedundantRingsFromTheStart() {
        install();
        createWithOnlyRingOne();
        rebootOneAfterAnother();
        writeInLocalMode();
        leaveAndRejoinOverSsh();
    }

    @Test
    void withHostNames() {
        install();
        createOnSeparateNetwork();
        addRingInTheOldSyntax();
        startWithLoopbackName();
        purge(ALL);
    }

    private void install() {
        cluster.install();
        machines.typeOnEach(ALL, """
                test -z "$(find /dev -name 'watchdog*')"
                systemctl is-enabled quorate
                for unit in corosync pve-cluster pvedaemon pveproxy; do systemctl is-active $unit; done
                mountpoint /etc/pve
                """);
        machines.await(1, "quorate shell -c rest:port </dev/null", "^8006");
    }

    private void createAndAdd() throws IOException {
        machines.type(1, "pvecm create demo");
        assertThat(machines.type(1, "pvecm status")).containsPattern("Quorate: +Yes");
        var fingerprint = machines.type(1, "pvecm token").replaceFirst("(?s).*--fingerprint (\\S+).*", "$1");

        var declined = machines.attempt(2, "echo no | pvecm add 192.168.15.1");
        assertThat(declined.exitCode()).isOne();
        assertThat(declined.output()).contains(fingerprint, "not confirmed").doesNotContain("Password");

        var onTerminal = machines.start(2, "script -qefc 'pvecm add 192.168.15.1' /dev/null")
                .answer(fingerprint + ".*yes/no", "yes")
                .answer("Password", PASSWORD);
        assertThat(onTerminal.output()).contains("n2 is a member");
        cluster.join(3, "192.168.15.1");
        cluster.awaitVotes(1, 3);
        assertThat(machines.type(2, "pvecm nodes")).containsPattern("1 +1 n1\n +2 +1 n2 \\(local\\)\n +3 +1 n3\n");
        cluster.awaitReplication(3, 1, 2);
        machines.type(1, "grep -a @cpg /proc/net/unix && grep -a @pve2 /proc/net/unix");
        machines.type(3, "cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf; test -s /etc/corosync/authkey");
    }

    private void setUpSsh() {
        var declined = machines.attempt(1, "echo no | pvecm sshsetup");
        assertThat(declined.output()).contains("PermitRootLogin yes", "Nothing was changed");
        machines.type(1, "test ! -e .ssh/id_ed25519");
        machines.type(
                1,
                "mkdir -p .ssh; ssh-keygen -q -t ed25519 -N '' -C ann@laptop -f ann; cp ann.pub .ssh/authorized_keys");
        machines.typeOnEach(ALL, "echo yes | pvecm sshsetup");
        assertThat(machines.type(1, "ssh -n -o BatchMode=yes n2 ssh -o BatchMode=yes n3 hostname"))
                .isEqualTo("n3\n");
        assertThat(machines.type(3, "sshd -T; ssh -G n1; cat .ssh/authorized_keys"))
                .contains("permitrootlogin yes", "ciphers aes", "ann@laptop");
    }

    private void moveToSeparateNetwork() {
        cluster.editConfiguration(1, "s/ring0_addr: 192.168.15.(.)/ring0_addr: n\\1-corosync/");
        for (int machine : ALL) {
            machines.await(machine, "corosync-cfgtool -s", "addr\\s+= 10.10.10." + machine);
        }
        machines.type(2, "systemctl restart corosync");
        assertThat(machines.type(2, "systemctl status corosync")).contains("active (running)");
        machines.typeOnEach(ALL, "ip link set eth0 down");
        cluster.awaitVotes(2, 3);
        cluster.awaitReplication(2, 1, 3);
        machines.typeOnEach(ALL, "ip link set eth0 up");
    }

    private void addSecondRing() {
        cluster.editConfiguration(
                1,
                "s/ring0_addr: n(.)-corosync/&\\n    ring1_addr: 10.10.20.\\1/;"
                        + " s/^totem \\{/&\\n  interface {\\n    linknumber: 1\\n  }/");
        machines.await(3, "journalctl -b -u corosync", "link 1");
        machines.await(3, "corosync-cfgtool -s", "LINK ID 1.*1:\\s+connected.*2:\\s+connected");
        machines.type(3, "ip link set eth1 down");
        cluster.awaitReplication(3, 1, 2);
        assertThat(machines.type(3, "pvecm status")).containsPattern("Total votes: +3");
        machines.type(3, "ip link set eth1 up");
    }

    /** Every machine writes all the time, and records the writes that were acknowledged. */
    private void upgradeUnderLoad() throws IOException {
        Packages.repack(machines.share().resolve("first"), machines.share().resolve("next"));
        machines.type(1, "mkdir /etc/pve/load");
        var writers = ALL.stream().map(machine -> machines.start(machine, """
                        for ((i = 0; ; i++)); do
                            [ ! -e /share/stop ] || exit 0
                            if echo $HOSTNAME-$i 2>/dev/null >/etc/pve/load/$HOSTNAME-$i; then
                                echo $HOSTNAME-$i >>/share/acknowledged-$HOSTNAME
                            fi 2>/dev/null
                            sleep 0.1
                        done
                        """)).toList();
        for (int machine : ALL) {
            var before = machines.type(machine, "systemctl show -P MainPID quorate");
            machines.type(machine, "/opt/site/install-packages /share/next");
            assertThat(machines.type(machine, "systemctl show -P MainPID quorate"))
                    .isNotEqualTo(before);
            cluster.awaitVotes(machine, 3);
            assertThat(machines.type(machine, "dpkg-query -W quorate")).contains(Packages.UPGRADE);
            int count = acknowledged(machine).size();
            Await.until(
                    "n" + machine + " writes again", () -> acknowledged(machine).size() > count);
        }
        Files.createFile(machines.share().resolve("stop"));
        writers.forEach(Containers.Job::output);
        cluster.awaitReplication(1, 2, 3);
        for (int machine : ALL) {
            var stored = machines.type(machine, "cat /etc/pve/load/* >stored; tr '\\n' ' ' <stored");
            for (int writer : ALL) {
                assertThat(List.of(stored.split(" "))).containsAll(acknowledged(writer));
            }
            assertThat(
                            machines.type(
                                    machine,
                                    "journalctl -b -u quorate >journal; grep -E 'SIG(SEGV|BUS)|Failed with result|NoClassDef' journal || true"))
                    .isEmpty();
        }
    }

    private List<String> acknowledged(int machine) throws IOException {
        return Files.readAllLines(machines.share().resolve("acknowledged-n" + machine));
    }

    private void separateNode() {
        machines.type(3, """
                systemctl stop pve-cluster
                systemctl stop corosync
                pmxcfs -l
                rm /etc/pve/corosync.conf
                rm /etc/corosync/*
                """);
        stopLocalMode(3);
        machines.type(3, "systemctl start pve-cluster");
        assertThat(machines.type(1, "pvecm delnode n3; pvecm nodes"))
                .contains("n2")
                .doesNotContain("n3");
        machines.type(3, """
                rm /var/lib/corosync/*
                rm -r /etc/pve/nodes/n1 /etc/pve/nodes/n2
                echo standalone >/etc/pve/separated
                test -d /etc/pve/load
                """);
        assertThat(machines.type(1, "ls /etc/pve; cat /etc/pve/priv/authorized_keys"))
                .contains("root@n2")
                .doesNotContain("separated", "root@n3");
    }

    /** The manual has {@code killall pmxcfs}. This checks the name that it would match, and signals that one process. */
    private void stopLocalMode(int machine) {
        machines.type(machine, """
                pid=$(cat /var/lib/quorate/run/quorate.pid)
                test "$(cat /proc/$pid/comm)" = pmxcfs
                kill $pid
                """);
    }

    private void deleteNodeWithoutQuorum() {
        machines.powerOff(2);
        machines.await(1, "pvecm status", "Quorate: +No");
        assertThat(machines.attempt(1, "touch /etc/pve/refused").exitCode()).isNotZero();
        assertThat(machines.attempt(1, "pvecm delnode n2").exitCode()).isNotZero();
        machines.type(1, "pvecm expected 1; pvecm delnode n2");
        assertThat(machines.type(1, "pvecm status; echo kept >/etc/pve/kept")).containsPattern("Expected votes: +1\n");
    }

    private void removeAndPurge() {
        machines.type(1, APT + """
                remove quorate quorate-compat
                test -z "$(findmnt -n /etc/pve)$(ss -Hlntu 'sport = :8006 or sport = :5405')"
                test ! -e /usr/lib/quorate
                test -s /etc/corosync/authkey
                """);
        machines.type(1, "/opt/site/install-packages /share/next");
        machines.await(1, "cat /etc/pve/kept", "^kept");
        machines.type(1, "echo disk >/var/lib/vz/image");
        purge(List.of(1, 3));
        machines.type(1, "test -s /var/lib/vz/image");
    }

    private void purge(List<Integer> members) {
        var remaining = machines.typeOnEach(members, APT + """
                purge quorate quorate-compat >purge.log
                find /etc /usr /var -xdev \\( -name '*quorate*' -o -name '*corosync*' -o -name 'pve*' \\) \\
                    ! -path /etc/systemd/system/quorate.service.d ! -name quorate-root-login.conf
                """);
        assertThat(remaining).containsOnly("");
    }

    private void createWithOnlyRingOne() {
        machines.type(1, "pvecm create demo -bindnet1_addr 10.10.20.1 -ring1_addr 10.10.20.1 -rrp_mode passive");
        cluster.join(2, "192.168.15.1 -ring1_addr 10.10.20.2");
        cluster.join(3, "n1 -ring0_addr n3 -ring1_addr 10.10.20.3");
        cluster.awaitVotes(1, 3);
        var configuration = machines.type(1, "cat /etc/pve/corosync.conf");
        for (int machine : ALL) {
            assertThat(configuration).contains("ring0_addr: 192.168.15." + machine, "ring1_addr: 10.10.20." + machine);
        }
    }

    private void rebootOneAfterAnother() {
        for (int machine : ALL) {
            machines.reboot(machine);
            machines.type(machine, "systemctl start quorate-quorum.target");
            cluster.awaitVotes(machine, 3);
        }
        cluster.awaitReplication(3, 1, 2);
    }

    private void writeInLocalMode() {
        machines.typeOnEach(ALL, "systemctl stop pve-cluster");
        machines.type(1, "pmxcfs -l; echo repaired >/etc/pve/local-change");
        machines.typeOnEach(ALL, "systemctl restart pve-cluster.service");
        cluster.awaitVotes(1, 3);
        machines.await(3, "cat /etc/pve/local-change", "^repaired");
    }

    private void leaveAndRejoinOverSsh() {
        machines.typeOnEach(ALL, "pvecm sshsetup --yes --no-password-login");
        assertThat(machines.type(1, "pvecm sshsetup --no-password-login")).contains("already set up");
        machines.type(3, "pvecm leave; test -L /var/lib/quorate/etc; test ! -e /etc/corosync/authkey");
        cluster.awaitVotes(1, 2);
        machines.type(3, "cp .ssh/id_ed25519.pub /share/n3.pub; ssh-keyscan n1 >.ssh/known_hosts");
        machines.type(1, "cat /share/n3.pub >>.ssh/authorized_keys");
        machines.type(3, "pvecm add n1 --use_ssh --link0 192.168.15.3 --link1 10.10.20.3");
        cluster.awaitVotes(3, 3);
    }

    private void createOnSeparateNetwork() {
        machines.type(1, "pvecm create demo -bindnet0_addr 10.10.10.1 -ring0_addr n1-corosync");
        cluster.join(2, "192.168.15.1 -ring0_addr n2-corosync");
        var invitation =
                machines.type(1, "pvecm token | sed -n 's, --home DIR,,p'").strip();
        machines.type(3, invitation + " --link0 10.10.10.3");
        cluster.awaitVotes(1, 3);
        assertThat(machines.type(1, "cat /etc/pve/corosync.conf"))
                .contains("ring0_addr: 10.10.10.1", "ring0_addr: 10.10.10.2")
                .doesNotContain("-corosync");
    }

    private void addRingInTheOldSyntax() {
        cluster.editConfiguration(
                1,
                "s/ring0_addr: 10.10.10.(.)/&\\n    ring1_addr: 10.10.20.\\1/;"
                        + " s/^totem \\{/&\\n  rrp_mode: passive\\n  interface {\\n    bindnetaddr: 10.10.20.1\\n    ringnumber: 1\\n  }/");
        machines.await(3, "corosync-cfgtool -s", "LINK ID 1.*1:\\s+connected.*2:\\s+connected");
    }

    private void startWithLoopbackName() {
        cluster.editConfiguration(1, "s/ring0_addr: 10.10.10.(.)/ring0_addr: n\\1-corosync/");
        machines.await(3, "cat /etc/corosync/corosync.conf", "n3-corosync");
        machines.type(3, "sed -i 's/^10.10.10.3 /127.0.1.1 /' /etc/hosts; systemctl restart pve-cluster");
        machines.await(3, "journalctl -b -u corosync", "this node \\(n3\\) resolves to the loopback address 127.0.1.1");
        machines.type(3, """
                sed -i 's/^127.0.1.1 /10.10.10.3 /' /etc/hosts
                systemctl restart corosync.service
                systemctl restart pve-cluster.service
                systemctl restart pvedaemon.service
                systemctl restart pveproxy.service
                """);
        cluster.awaitVotes(3, 3);
    }
}
