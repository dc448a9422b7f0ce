package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.quorate.integration.packages.PackagedCluster.APT;
import static org.quorate.integration.packages.ProxmoxHosts.HOSTS;
import static org.quorate.integration.packages.ProxmoxHosts.MEMBERS;
import static org.quorate.integration.packages.ProxmoxHosts.START_HA;
import static org.quorate.integration.packages.ProxmoxHosts.STOP_HA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Releases;

/** Takes stand-in Proxmox VE hosts to {@code quorate-pve} and back, under writes and lock renewals. Each step builds on the last. */
@Tag("system")
@Tag("safety")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProxmoxHostTest {
    private static final String INSTALL = APT + "-o Dpkg::Use-Pty=0 install quorate-pve";
    private static final String REMOVE = APT + "-o Dpkg::Use-Pty=0 remove quorate-pve";
    private static final String RING = "pvecm status | grep 'Ring ID'";

    private ProxmoxHosts hosts;
    private Containers machines;
    private boolean broken;

    @RegisterExtension
    final AfterTestExecutionCallback failures = context -> {
        if (context.getExecutionException().isPresent()) {
            hosts.printJournals();
            var pause = System.getProperty("quorate.pause");
            broken = pause == null;
            if (pause != null) {
                var file = Files.writeString(
                        Path.of(pause),
                        "%s%n%s%n%s%n"
                                .formatted(
                                        hosts.directory(),
                                        context.getDisplayName(),
                                        context.getExecutionException().get()));
                Await.within(Duration.ofHours(1), file + " is deleted", () -> Files.notExists(file));
            }
        }
    };

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        hosts = ProxmoxHosts.boot(directory);
        machines = hosts.machines();
        hosts.setUp();
    }

    @AfterAll
    void stop() throws IOException {
        if (machines != null) {
            machines.close();
        }
    }

    @BeforeEach
    void skipAfterAFailure() {
        assumeFalse(broken, "an earlier step has failed");
    }

    @AfterEach
    void noWriteWasLostAndNoDaemonSawAnError() {
        if (!broken) {
            broken = true; // stays if the workload does not recover
            hosts.awaitWorkload();
            broken = false;
            assertThat(HOSTS.stream()
                            .flatMap(host -> hosts.takeLog(host).stream().map(line -> "n" + host + " " + line)))
                    .filteredOn(line -> line.matches(".* (error|reset): .*"))
                    .isEmpty();
        }
    }

    @Test
    @Order(5)
    void doctorExaminesTheOriginalsWithoutAnInstallation() {
        var state = "cat /run/pve-cluster.pid; ls -A /etc/corosync /tmp /var/lib /var/lib/pve-cluster /var/cache";
        var before = machines.type(1, state);
        var doctor = machines.attempt(1, "/share/pve/quorate/bin/quorate doctor");
        assertThat(doctor.exitCode()).as(doctor.output()).isEqualTo(3);
        assertThat(doctor.output())
                .contains(
                        "examined corosync and pmxcfs", "the watchdog is armed", "users other than the owner can read");
        assertThat(machines.type(1, state)).isEqualTo(before);
    }

    @Test
    @Order(10)
    void aRefusedInstallationChangesNothing() {
        assertRefused(INSTALL, "the watchdog is armed");
        machines.type(1, STOP_HA);

        var setRelease = "sed -i '/^Package: pve-cluster$/,/^$/s/^Version: [0-9]*/Version: %d/' /var/lib/dpkg/status";
        machines.type(1, setRelease.formatted(99));
        assertRefused(INSTALL, "pve-cluster (>= 10~)");
        assertRefused("quorate migrate --check-proxmox", "unknown Proxmox VE release");
        machines.type(1, setRelease.formatted(9));

        // Only the installation sees the damaged file, so that pmxcfs keeps running.
        machines.type(1, "mkdir damaged; seq 10000 >damaged/config.db");
        assertRefused(
                "unshare --mount sh -ec 'mount --bind damaged /var/lib/pve-cluster; " + INSTALL + "'",
                "/var/lib/pve-cluster/config.db");

        machines.type(3, STOP_HA + "; systemctl stop corosync");
        hosts.awaitVotes(1, 2);
        assertRefused(INSTALL, "would lose quorum");
        machines.typeOnEach(MEMBERS, "systemctl start corosync; " + START_HA);
    }

    @Test
    @Order(20)
    void theOriginalsReturnIfTheNodeCannotStart() {
        hosts.withoutHa(1, """
                printf '[Service]\\nEnvironment=QUORATE_JAVA_OPTS=-Xinvalid\\n' >/etc/systemd/system/quorate.service.d/unusable.conf
                if %s >output 2>&1; then cat output; exit 1; fi
                rm /etc/systemd/system/quorate.service.d/unusable.conf
                systemctl daemon-reload
                """.formatted(INSTALL));
        assertThat(machines.type(1, "cat output")).contains("corosync and pmxcfs run again");
        assertThat(machines.attempt(1, "quorate node").output()).contains("quorate-pve is not active");
        hosts.assertRunsOriginals(1);
        hosts.undisturbed(1, REMOVE);
    }

    @Test
    @Order(30)
    void theMembersAreConvertedOneAtATime() {
        var keys = "cd /etc/pve; sha256sum *.key *.pem *.pub priv/*.key nodes/*/pve-ssl.* ha/*.cfg; ls -I '*.tmp.*' ha";
        var before = machines.type(1, keys);
        for (int host : MEMBERS) {
            hosts.withoutHa(host, INSTALL);
            hosts.assertRunsQuorate(host);
            hosts.awaitVotes(host, 3);
            hosts.awaitWorkload();
        }
        assertThat(machines.type(1, keys)).isEqualTo(before);
        assertThat(machines.attempt(1, "flock -n /var/lib/pve-cluster/.pmxcfs.lockfile true")
                        .exitCode())
                .isOne();
        machines.await(1, "cat /etc/pve/.members", "192.168.15.1\".*192.168.15.2\".*192.168.15.3\"");
        machines.await(1, "cat /etc/pve/.rrd", "pve-node-9.0/n3:");
    }

    @Test
    @Order(40)
    void filesStayReadableWithoutCorosyncAndTheVoteStaysWithoutPveCluster() {
        hosts.undisturbed(3, STOP_HA + "; systemctl stop corosync");
        hosts.awaitVotes(1, 2);
        assertThat(machines.type(1, "ssh -n n3 'cat /etc/pve/qemu-server/103.conf; pvesh'"))
                .contains("name: guest", "\"quorate\": 0");
        assertThat(machines.attempt(3, "echo text >/etc/pve/refused").exitCode())
                .isOne();

        var ring = machines.type(1, RING);
        hosts.keepingLocks(
                2, "systemctl restart pve-cluster; test -s /etc/pve/corosync.conf; grep -qa @pve2 /proc/net/unix");
        assertThat(machines.type(1, RING)).isEqualTo(ring);
        machines.type(3, "systemctl start corosync; " + START_HA);
    }

    @Test
    @Order(50)
    void aRestartOfQuorateKeepsTheLocks() {
        hosts.keepingLocks(1, """
                printf '%s\\n' QUORATE_REST=8007 'QUORATE_OPTIONS="--metrics 9664"' >>/etc/default/quorate
                systemctl restart quorate
                """);
        machines.await(1, "systemctl is-active pve-cluster corosync", "^active\nactive");
    }

    @Test
    @Order(60)
    void restartsKeepTheLocksOnABusyHost() {
        machines.type(2, "systemd-run --unit busy sh -c 'for i in 1 2 3 4; do sha256sum /dev/zero & done; wait'");
        hosts.unnoticed(2, "systemctl restart pve-cluster");
        hosts.unnoticed(2, "systemctl restart quorate");
        machines.type(2, "systemctl stop busy");
    }

    @Test
    @Order(62)
    void callersWaitForANodeThatHasCrashed() {
        hosts.pauseStartsWhile(2, "test -e /run/paused");
        hosts.keepingLocks(2, """
                touch /run/paused
                systemctl kill --signal KILL --kill-whom main quorate
                until [ "$(systemctl show --value -p SubState quorate)" = start-pre ]; do sleep 0.1; done
                # As the first client does that has waited for 10 s.
                rm -f /run/pve-cluster/cfs-restart-flag
                pvesh >members & socket=$!
                mkdir /etc/pve/after-crash & mount=$!
                until grep -q 'fuse\\|request_wait' /proc/$mount/wchan; do kill -0 $mount; sleep 0.1; done
                until grep -q 'poll' /proc/$socket/wchan; do kill -0 $socket; sleep 0.1; done
                rm /run/paused
                wait $socket
                wait $mount
                grep '"quorate": 1' members
                """);
        machines.await(2, "systemctl is-active pve-cluster corosync", "^active\nactive");
    }

    @Test
    @Order(64)
    void anOpenFileSurvivesARestartAndAStopLeavesNoCallerWaiting() {
        hosts.keepingLocks(2, """
                echo 'long and old' >/etc/pve/open
                python3 -c 'import os; f = open("/etc/pve/open", "w"); os.system("systemctl restart quorate"); f.write("new"); f.close()'
                test "$(cat /etc/pve/open)" = new
                """);
        hosts.withoutHa(2, """
                systemctl stop quorate
                if grep /etc/pve /proc/mounts || grep -a @pve2 /proc/net/unix; then exit 1; fi
                systemctl start pve-cluster
                """);
    }

    @Test
    @Order(66)
    void tarReadsTheMountWhileItIsWritten() {
        assertThat(machines.type(1, """
                tar -cf /dev/null -C /etc/pve --no-recursion . --recursion ./corosync.conf ./priv/authkey.key
                tar -cf /dev/null -C /etc/pve -b 1 --checkpoint=1 --checkpoint-action='exec=touch /etc/pve/open' \\
                    --exclude ha --exclude load --exclude nodes --exclude lock --exclude open --exclude '.[a-z]*' .
                stat -c %Y /etc/pve
                """)).isEqualTo("0\n");
    }

    @Test
    @Order(70)
    void diagnosticsMetricsAndTheConsoleAreAvailable() {
        var doctor = machines.attempt(1, "quorate doctor");
        assertThat(doctor.exitCode()).as(doctor.output()).isIn(0, 3);
        assertThat(machines.type(2, "quorate timeline")).contains("n1", "n2", "n3");
        assertThat(machines.type(2, "quorate pvecm explain")).contains("3 of 3 expected votes");
        assertThat(machines.type(2, "quorate shell -c tree:locks")).contains("ha_agent_n1_lock");
        machines.await(1, "curl -sS http://n1:9664/metrics", "quorate_quorum_quorate\\S* 1");
        machines.await(2, "curl -fsS --cacert /etc/pve/pve-root-ca.pem https://n1:8007/", "<html");
        assertThat(machines.type(2, """
                curl -fsS --cacert /etc/pve/pve-root-ca.pem https://n1:8007/api2/json/access/ticket --retry 20 --retry-all-errors --retry-delay 1 \\
                    -d username=root@pam --data-urlencode "password=$(cat /opt/site/password)"
                """)).contains("PVE:root@pam:");
    }

    @Test
    @Order(80)
    void historyTrialsAndPluginsAreAvailable() {
        assertThat(machines.type(2, """
                echo good >/etc/pve/notes
                version=$(quorate shell -c 'tree:history notes' | grep -oE '^[0-9]+' | head -1)
                echo bad >/etc/pve/notes
                quorate shell -c "tree:restore notes@$version"
                cat /etc/pve/notes
                """)).endsWith("good\n");

        machines.type(2, """
                sed 's/config_version: .*/config_version: 10\\n  token: 4000/' /etc/pve/corosync.conf >trial.conf
                quorate pvecm config apply trial.conf --confirm-within 5m
                quorate pvecm config confirm
                """);
        machines.await(3, "cat /etc/corosync/corosync.conf", "token: 4000");

        machines.type(2, """
                mkdir META-INF
                printf '%s\\n' 'Manifest-Version: 1.0' Bundle-{'ManifestVersion: 2','SymbolicName: com.example.empty','Version: 1.0.0'} >META-INF/MANIFEST.MF
                python3 -m zipfile -c empty.jar META-INF
                quorate plugin install /root/empty.jar
                """);
        assertThat(machines.type(3, "quorate plugin list")).contains("com.example.empty");
    }

    @Test
    @Order(90)
    void aSickNodeIsQuarantined() {
        machines.type(3, STOP_HA);
        hosts.limitPacketSize(3, "300");
        machines.await(1, "seq 1000 >/etc/pve/large; quorate doctor", "n3 is quarantined");
        hosts.limitPacketSize(3, "off");
        hosts.awaitVotes(1, 3);
        machines.type(3, START_HA);
    }

    @Test
    @Order(100)
    void upgradesKeepQuorateAndTheLocks() throws IOException {
        hosts.keepingLocks(2, APT + "reinstall pve-cluster corosync pve-manager");
        hosts.undisturbed(2, APT + "reinstall libpve-access-control");
        hosts.assertRunsQuorate(2);

        Packages.repack(machines.share().resolve("first"), machines.share().resolve("next"));
        var process = machines.type(2, "pgrep -ox quorate");
        aReleaseThatHangsIsRolledBack();
        hosts.unnoticed(2, "rm /run/hanging; /opt/site/install-packages /share/next quorate quorate-pve");
        hosts.assertRunsQuorate(2);
        assertThat(machines.type(2, "pgrep -ox quorate")).isNotEqualTo(process);
        assertThat(machines.type(2, "dpkg-query -W quorate-pve")).contains(Packages.UPGRADE);
    }

    private void aReleaseThatHangsIsRolledBack() {
        var release = machines.type(2, "readlink /usr/lib/quorate/current").strip();
        hosts.pauseStartsWhile(2, "test -e /run/hanging && readlink /usr/lib/quorate/current | grep -qvx " + release);
        hosts.unnoticed(2, """
                touch /run/hanging
                if /opt/site/install-packages /share/next quorate >output 2>&1; then cat output; exit 1; fi
                grep 'has not worked for 25 s' output
                """);
        assertThat(machines.type(2, "readlink /proc/$(pgrep -ox quorate)/exe")).contains(release);
    }

    @Test
    @Order(105)
    void anUpgradeToAnUnknownReleaseOfProxmoxIsStopped() {
        var process = machines.type(1, """
                dpkg-deb --raw-extract /share/pve/pve-cluster.deb next
                sed -i 's/^Version: .*/Version: 10.0.1/' next/DEBIAN/control
                dpkg-deb --build next pve-cluster_10.0.1_all.deb >/dev/null
                pgrep -ox quorate
                """);
        assertThat(machines.attempt(1, APT + "install ./pve-cluster_10.0.1_all.deb")
                        .output())
                .contains("pve-cluster 10.0.1 belongs to a release", "apt remove quorate-pve");
        assertThat(machines.attempt(1, "dpkg --install pve-cluster_10.0.1_all.deb")
                        .output())
                .contains("quorate-pve conflicts with pve-cluster");
        assertThat(machines.type(1, "dpkg-query -W pve-cluster")).contains("9.1.6");
        assertThat(machines.type(1, "pgrep -ox quorate")).isEqualTo(process);
    }

    @Test
    @Order(110)
    void aTreeWithoutAConfigurationStaysStandalone() {
        hosts.undisturbed(4, "echo own >/etc/pve/newcomer; " + INSTALL);
        hosts.assertRunsQuorate(4);
        hosts.undisturbed(4, """
                cp /share/pve/authkey /etc/corosync
                pvecm print-config stand-in n1 n2 n3 n4 >/etc/corosync/corosync.conf
                systemctl restart pve-cluster
                echo more >>/etc/pve/newcomer
                test ! -e /etc/pve/corosync.conf
                rm /etc/corosync/{authkey,corosync.conf}
                """);
        assertThat(machines.type(4, "cat /etc/pve/newcomer; pvesh"))
                .startsWith("own\nmore\n")
                .doesNotContain("nodelist");
    }

    @Test
    @Order(115)
    void theMountAndTheSocketOfTheLastReleaseCanBeSwappedIn() throws IOException {
        var bundles = List.of("org.quorate.clusterfs.fuse", "org.quorate.ipc.pve2");
        var clients = "timeout -s KILL 20 cat /etc/pve/newcomer; pvesh";
        for (var name : bundles) {
            Files.copy(
                    Releases.distribution("0.3.0").resolve("system/" + name + "-0.3.0-SNAPSHOT.jar"),
                    machines.share().resolve(name + ".jar"));
            hosts.undisturbed(4, "quorate bundle update %s /share/%<s.jar; %s".formatted(name, clients));
        }
        hosts.undisturbed(4, "systemctl restart pve-cluster; " + clients);
        bundles.forEach(name -> hosts.undisturbed(4, "quorate bundle update " + name + "; " + clients));
        // These bundles open their own endpoints, so the daemons have seen a gap. The next restart must hide its gap
        // again.
        hosts.undisturbed(4, "systemctl restart quorate; " + clients);
        hosts.takeLog(4);
        hosts.undisturbed(4, "systemctl restart quorate; " + clients);
    }

    @Test
    @Order(120)
    void aNewcomerWithMoreChangesTakesTheTreeOfTheCluster() {
        hosts.undisturbed(4, """
                version=$(ssh -n n1 "sqlite3 /var/lib/pve-cluster/config.db 'SELECT max(version) FROM tree'")
                systemctl stop pve-cluster
                sqlite3 /var/lib/pve-cluster/config.db "UPDATE tree SET version = 10 * $version, data = NULL WHERE inode = 0"
                systemctl start pve-cluster
                echo latest >>/etc/pve/newcomer
                pvecm add n1
                """);
        hosts.awaitVotes(4, 4);
        hosts.assertRunsQuorate(4);
        machines.await(1, "pvesh", "192.168.15.4");
        hosts.awaitSuccess(1, "cd /etc/pve; openssl verify -CAfile pve-root-ca.pem nodes/n4/pve-ssl.pem");
        assertThat(machines.typeOnEach(HOSTS, "ls /etc/pve"))
                .allSatisfy(files -> assertThat(files).contains("load").doesNotContain("newcomer"));
        assertThat(machines.type(4, "zcat /var/lib/pve-cluster/backup/*.sql.gz | grep newcomer"))
                .contains("INSERT");
        assertThat(machines.typeOnEach(HOSTS, "quorate file conflicts")).noneMatch(text -> text.contains("Merge "));
        hosts.awaitSuccess(4, "ls /var/lib/rrdcached/db/{pve-node-9.0/n1,pve-storage-9.0/n1/local}");
    }

    @Test
    @Order(130)
    void aHostThatIsExpelledFromTheRingKeepsItsFilesAndCanRejoin() {
        machines.type(4, STOP_HA);
        assertOnlyLeavesTheRing(1, "corosync-cfgtool -k 4");
        rejoin();
        assertOnlyLeavesTheRing(4, "corosync-cfgtool -H");
        rejoin();
        assertOnlyLeavesTheRing(1, "cp /etc/pve/corosync.conf four.conf; pvecm delnode n4");
        machines.type(1, """
                sed -i 's/config_version: .*/config_version: 20/' four.conf
                cp four.conf /etc/pve/corosync.conf
                cp four.conf /share
                """);
        MEMBERS.forEach(host -> machines.await(host, "pvecm status", "Expected votes: +4\n"));
        machines.type(4, "cp /share/four.conf /etc/corosync/corosync.conf");
        rejoin();
    }

    @Test
    @Order(140)
    void aNodeIsSeparatedWithTheOriginalPmxcfs() {
        hosts.undisturbed(4, STOP_HA + """

                systemctl stop pve-cluster
                systemctl stop corosync
                pmxcfs -l
                rm /etc/pve/corosync.conf /etc/corosync/{authkey,corosync.conf}
                killall pmxcfs
                systemctl start pve-cluster
                echo alone >/etc/pve/separated
                """);
        hosts.assertRunsQuorate(4);
        assertThat(machines.type(4, "ls /etc/pve")).contains("load").doesNotContain("corosync.conf");

        hosts.awaitVotes(1, 3);
        machines.type(1, "pvecm expected 3");
        machines.await(2, "pvecm status", "Expected votes: +3\n");
        machines.type(1, "pvecm delnode n4");
        machines.await(2, "cat /etc/corosync/corosync.conf /etc/pve/.members", "^(?!.*n4).*\"nodes\": 3");
    }

    @Test
    @Order(150)
    void aHostWithoutADatabaseStartsEmptyAndCreatesACluster() {
        hosts.undisturbed(4, """
                systemctl stop pve-cluster
                rm /var/lib/pve-cluster/config.db
                systemctl start pve-cluster
                test ! -e /etc/pve/separated
                pvecm updatecerts
                echo kept >/etc/pve/founder
                pvecm create second
                cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf
                """);
        hosts.awaitVotes(4, 1);
        hosts.assertRunsQuorate(4);
        assertThat(machines.type(4, "cat /etc/pve/founder; pvesh")).contains("kept", "\"second\"");
    }

    @Test
    @Order(160)
    void invalidSettingsAndAnInvalidConfigurationLeaveTheFilesReadable() {
        hosts.undisturbed(4, """
                echo 'QUORATE_OPTIONS="--metrics' >>/etc/default/quorate
                echo '{' | tee /etc/corosync/quorate.{json,features}
                """);
        machines.reboot(4);
        machines.type(4, "pgrep -f '^guest '");
        machines.await(4, "quorate doctor", "the previous start was refused");

        machines.type(4, """
                sed -i '$d' /etc/default/quorate
                rm /etc/corosync/quorate.{json,features}
                sed -i 's/config_version: .*/config_version: 99\\n}/' /etc/corosync/corosync.conf
                """);
        machines.await(4, "quorate doctor", "the ring may not start again");
        hosts.undisturbed(4, "systemctl restart quorate");
        machines.await(4, "systemctl is-active pve-cluster corosync", "^active\nfailed");
        assertThat(machines.type(4, "cat /etc/pve/founder; ls /etc/pve/local/; pvesh"))
                .contains("kept", "pve-ssl.pem", "n4");
        assertThat(machines.attempt(4, "echo text >/etc/pve/refused").exitCode())
                .isOne();
        machines.await(4, "quorate doctor", "not running: \\S*corosync.conf");
        hosts.undisturbed(4, "cp /etc/pve/corosync.conf /etc/corosync; systemctl restart corosync");
        hosts.awaitVotes(4, 1);
    }

    @Test
    @Order(170)
    void aQDeviceIsAddedAndRemoved() {
        machines.type(4, "systemctl start corosync-qnetd");
        hosts.keepingLocks(1, "pvecm qdevice setup 192.168.15.4");
        MEMBERS.forEach(host -> hosts.awaitVotes(host, 5));
        machines.await(2, "pvecm qdevice status", "\nQNetd host:\\s+192.168.15.4:5403.*\nState:\\s+Connected");
        aCorosyncNodeSharesTheQDevice();
        hosts.keepingLocks(1, "pvecm qdevice remove");
        MEMBERS.forEach(host -> hosts.awaitVotes(host, 3));
        MEMBERS.forEach(host -> machines.await(host, "pvecm status", "Expected votes: +3\n.*Quorum: +2"));
    }

    @Test
    @Order(180)
    void aRebootHasNoOrderingCycleAndRestoresTheLocalConfiguration() {
        machines.type(3, "rm /etc/corosync/corosync.conf");
        machines.reboot(3);
        hosts.assertRunsQuorate(3);
        hosts.awaitVotes(3, 3);
        machines.type(3, "cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf; pgrep -f '^guest '");
        assertThat(machines.type(3, "journalctl | grep -i 'ordering cycle' || true"))
                .isEmpty();
        assertThat(machines.type(3, "systemctl list-units --failed -q 'pve*' 'corosync*' 'quorate*'"))
                .isEmpty();
    }

    @Test
    @Order(185)
    void theHostThatRescuedTheGuestsKeepsThemAndItsLockAfterAMerge() {
        var services = "cat /etc/pve/ha/manager_status; ls /etc/pve/nodes/*/qemu-server/*";
        var returning = List.of(2, 3);
        returning.forEach(machines::cutPower);
        machines.await(1, "pvecm status", "Quorate: +No");
        // Their locks would expire after two minutes.
        machines.type(1, "pvecm expected 1");
        hosts.awaitSuccess(1, """
                cd /etc/pve/priv/lock
                for lock in ha_agent_n[23]_lock; do [ ! -e $lock ] || rmdir $lock; done
                grep -q '"master_node": "n1"' ../../ha/manager_status || rmdir ha_manager_lock
                ls ../../nodes/n1/qemu-server/10{2,3}.conf
                """);

        hosts.keepingLocks(1, () -> {
            hosts.cutRing(1, "on");
            returning.forEach(machines::powerOn);
            returning.forEach(host -> hosts.awaitSuccess(host, "echo text >/etc/pve/returned-$HOSTNAME"));
            hosts.cutRing(1, "off");
            hosts.awaitSuccess(1, "ls /etc/pve/returned-n{2,3}");
        });
        for (int host : MEMBERS) {
            machines.await(host, services, "(\"node\": \"n1\", \"state\": \"started\".*){3}(nodes/n1/.*){3}");
        }
        machines.type(
                1,
                "printf 'migrate vm:10%s n%s\\n' 2 2 3 3 >/etc/pve/commands; mv /etc/pve/commands /etc/pve/ha/crm_commands");
    }

    @Test
    @Order(190)
    void removalReturnsToTheOriginalsWithAllData() {
        hosts.withoutHa(4, "systemctl stop pve-cluster; mkdir -p /etc/pve/nodes/n4; systemctl start pve-cluster");
        for (int host : HOSTS) {
            hosts.withoutHa(host, REMOVE);
            hosts.assertRunsOriginals(host);
            hosts.awaitWorkload();
        }
        machines.type(4, "ls -d /var/lib/pve-cluster/backup/stray-files-*/nodes/n4");
        // n4 has no peer from which it could have received the file.
        assertThat(machines.type(4, "cat /etc/pve/founder")).isEqualTo("kept\n");
    }

    @Test
    @Order(200)
    void aSecondInstallationKeepsWhatTheOriginalsWrote() {
        hosts.undisturbed(4, "echo changed >/etc/pve/founder; " + INSTALL);
        hosts.assertRunsQuorate(4);
        assertThat(machines.type(4, "cat /etc/pve/founder")).isEqualTo("changed\n");
    }

    /** Runs a script on a host, after which n4 must serve its files read-only, from the same process. */
    private void assertOnlyLeavesTheRing(int host, String script) {
        var exits = "journalctl -u quorate | grep -c 'left the ring, and its files are read-only' || true";
        int earlier = Integer.parseInt(machines.type(4, exits).strip());
        var process = machines.type(4, "pgrep -ox quorate");
        hosts.undisturbed(host, script);
        machines.await(4, exits, "^(?!" + earlier + "\n)\\d+\n");
        hosts.awaitVotes(1, 3);
        machines.await(4, "cat /etc/pve/nodes/n1/qemu-server/101.conf; pvesh", "name: guest.*\"quorate\": 0");
        assertThat(machines.attempt(4, "echo text >/etc/pve/refused").exitCode())
                .isOne();
        assertThat(machines.type(4, "pgrep -ox quorate")).isEqualTo(process);
    }

    private void aCorosyncNodeSharesTheQDevice() {
        // corosync holds up each new ring until its QDevice has decided, which needs the reports of all members.
        hosts.withoutHa(3, REMOVE);
        hosts.keepingLocks(2, "systemctl restart corosync");
        hosts.awaitVotes(3, 5);
        hosts.withoutHa(3, INSTALL);
        hosts.awaitVotes(3, 5);
        assertThat(machines.type(3, "journalctl -t corosync | grep 'quorum device'"))
                .contains("waiting for")
                .doesNotContain("lost contact");
    }

    private void rejoin() {
        hosts.undisturbed(4, "systemctl restart corosync");
        hosts.awaitVotes(4, 4);
        hosts.awaitSuccess(4, "echo text >/etc/pve/rejoined");
    }

    private void assertRefused(String installation, String reason) {
        var state = "pgrep -x 'corosync|pmxcfs'; ls -A /var/lib/pve-cluster; cksum /etc/corosync/corosync.conf";
        var before = machines.type(1, state);
        var answer = machines.attempt(1, installation);
        assertThat(answer.output()).contains(reason);
        assertThat(answer.exitCode()).isNotZero();
        assertThat(machines.type(1, state)).isEqualTo(before);
        hosts.assertRunsOriginals(1);
    }
}
