package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.integration.corosync.Command;

/** The stand-in Proxmox VE hosts of {@code docs/testing-site.md}. */
record ProxmoxHosts(Path directory, Containers machines) {
    static final List<Integer> MEMBERS = List.of(1, 2, 3);
    static final List<Integer> HOSTS = List.of(1, 2, 3, 4);
    static final String STOP_HA = "systemctl stop pve-ha-lrm pve-ha-crm";
    static final String START_HA = "systemctl start pve-ha-crm pve-ha-lrm";

    static ProxmoxHosts boot(Path directory) throws IOException {
        Packages.copyTo(directory.resolve("share/first"));
        return new ProxmoxHosts(directory, new Containers(directory, HOSTS.size(), () -> Debian.build("proxmox")));
    }

    /** Installs the stand-in packages, and starts the members' writers. */
    void setUp() {
        Command.of("src/test/containers/proxmox", "setup", directory.toString()).output();
        machines.typeOnEach(MEMBERS, "touch /root/writing");
    }

    /** Takes a number of bytes, or {@code off}. */
    void limitPacketSize(int host, String size) {
        onRingLinks(host, "max-size", size);
    }

    /** Takes {@code on} or {@code off}. */
    void cutRing(int host, String state) {
        onRingLinks(host, "cut", state);
    }

    private void onRingLinks(int host, String fault, String value) {
        for (var link : List.of("link0", "link1")) {
            Command.of("src/test/containers/fault", directory.toString(), "" + host, fault, link, value)
                    .output();
        }
    }

    /** Runs a script while the host's HA daemons are stopped. */
    void withoutHa(int host, String script) {
        undisturbed(host, String.join("\n", STOP_HA, script, START_HA));
    }

    /** Runs a script that must not end a daemon or the guest, or remove a package other than Quorate's. */
    void undisturbed(int host, String script) {
        var state = """
                for name in pvedaemon pveproxy pvestatd pvescheduler pve-firewall watchdog-mux; do pgrep -lx $name; done
                pgrep -af '^guest '
                dpkg --get-selections | grep -v ^quorate | tr -s '\\t' ' '
                """;
        var before = read(host, state);
        machines.type(host, script);
        assertThat(read(host, state).lines()).containsAll(before.lines().toList());
    }

    /** Runs a script after which the same HA daemon must renew the lock that it had before. */
    void keepingLocks(int host, String script) {
        keepingLocks(host, () -> undisturbed(host, script));
    }

    /** Runs a script that keeps the locks, and during which no call of a busy client may fail. */
    void unnoticed(int host, String script) {
        keepingLocks(host, """
                cat >step <<'END'
                %s
                END
                /opt/site/pve/probe bash -e step >probe.log 2>&1 || echo failed >>probe.log
                cat probe.log
                tail -n 1 probe.log | grep -q '^0 failed rounds'
                """.formatted(script));
    }

    /** Keeps the next processes of Quorate from starting while a condition holds. */
    void pauseStartsWhile(int host, String condition) {
        machines.type(host, """
                mkdir -p /run/systemd/system/quorate.service.d
                cat >/run/systemd/system/quorate.service.d/pause.conf <<'END'
                [Service]
                ExecStartPre=/bin/sh -c 'while %s; do sleep 0.1; done'
                END
                systemctl daemon-reload
                """.formatted(condition));
    }

    void keepingLocks(int host, Runnable action) {
        var state = "pgrep -x pve-ha-lrm; grep -c 'pve-ha-lrm acquired' /var/log/pve-stand-in.log || true";
        awaitRenewal(host);
        var before = read(host, state);
        action.run();
        awaitRenewal(host);
        assertThat(read(host, state))
                .as("process and acquisitions of n%d's LRM", host)
                .isEqualTo(before);
    }

    void assertRunsQuorate(int host) {
        assertThat(stack(host)).containsExactly("quorate");
    }

    void assertRunsOriginals(int host) {
        assertThat(stack(host)).containsExactly("corosync", "pmxcfs");
        assertThat(read(host, "find /etc/systemd -name '*quorate-pve*'")).isEmpty();
    }

    void awaitVotes(int host, int votes) {
        machines.await(host, "pvecm status", "Quorate: +Yes.*Total votes: +" + votes + "\n");
    }

    void awaitSuccess(int host, String script) {
        machines.await(host, script + "\necho succeeded", "succeeded\n$");
    }

    /** Waits until each member renews its lock, has written a new file, and has all acknowledged files. */
    void awaitWorkload() {
        machines.typeOnEach(MEMBERS, "rm -f /run/pve-ha-lrm.renewed; cp /share/acknowledged expected");
        for (int host : MEMBERS) {
            awaitSuccess(host, """
                    ls /run/pve-ha-lrm.renewed
                    grep -vxFf expected /share/acknowledged | grep -c ^$HOSTNAME
                    if grep -vxFf <(cat /etc/pve/load/*) expected; then echo 'these files are lost'; exit 1; fi
                    """);
        }
    }

    /** Returns the lines that the daemons have logged since the last call. */
    List<String> takeLog(int host) {
        return machines.type(host, "cat /var/log/pve-stand-in.log; : >/var/log/pve-stand-in.log")
                .lines()
                .toList();
    }

    void printJournals() {
        HOSTS.forEach(host ->
                machines.attempt(host, "journalctl --no-pager -n 100 -u quorate -u pve-cluster -u 'corosync*'"));
    }

    private void awaitRenewal(int host) {
        read(host, "rm -f /run/pve-ha-lrm.renewed");
        awaitSuccess(host, "ls /run/pve-ha-lrm.renewed");
    }

    private List<String> stack(int host) {
        return read(host, """
                systemctl --quiet is-active pve-cluster
                ps -eo comm= | grep -xE 'corosync|pmxcfs|quorate' | sort -u
                """).lines().toList();
    }

    /** Runs a script that must succeed, without a transcript. */
    private String read(int host, String script) {
        var answer = machines.start(host, script).awaitExit();
        assertThat(answer.exitCode())
                .as("n%d# %s%n%s", host, script, answer.output())
                .isZero();
        return answer.output();
    }
}
