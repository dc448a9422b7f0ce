package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks that the units of corosync and Proxmox VE affect only their own part of the node. */
interface UnitNameCases {
    String PROCESS = "systemctl show -P MainPID quorate";

    Site site();

    @Test
    default void pveproxyAffectsOnlyTheApiAndCorosyncOnlyTheRing() {
        var n1 = site().node(1);
        var n2 = site().node(2);
        var process = n2.run(PROCESS);

        n2.run("kill -KILL $(systemctl show -P MainPID corosync)");
        n2.await("systemctl show -P SubState corosync", "^exited");
        n2.run("cd /etc/pve/local; echo invalid | tee pveproxy-ssl.pem >pveproxy-ssl.key");
        var reload = n2.attempt("systemctl reload pveproxy");
        n2.run("rm /etc/pve/local/pveproxy-ssl.*");
        assertThat(reload.exitCode()).isNotZero();

        n2.run("systemctl reload pveproxy; systemctl stop pveproxy; echo stopped >/etc/pve/without-api");
        assertThat(n2.run("ss -Hltn 'sport = :8006'")).isEmpty();
        n1.await("quorate doctor", "the REST API and the web console are stopped");
        n2.run("pvecm updatecerts --force; systemctl stop corosync; systemctl restart pvedaemon");
        assertThat(n2.run("curl -sk -o /dev/null -w '%{certs}' https://localhost:8006"))
                .containsIgnoringWhitespaces(n2.run("cat /etc/pve/local/pve-ssl.pem"));

        n1.awaitVotes(2);
        assertThat(n2.run("cat /etc/pve/without-api")).isEqualTo("stopped\n");
        assertThat(n2.attempt("touch /etc/pve/without-ring").exitCode()).isNotZero();
        assertThat(n2.attempt("quorate doctor").output())
                .contains("on n1, n3: the state is unknown, because the local node is not in a ring")
                .doesNotContain("delnode");
        n1.await("echo missed >/etc/pve/without-api; echo written", "^written");

        n2.run("cp /etc/corosync/corosync.conf /root; echo 'totem {' >>/etc/corosync/corosync.conf");
        assertThat(n2.attempt("systemctl start corosync").exitCode()).isNotZero();
        n2.await("journalctl -u corosync", "totem: is never closed");
        n2.await("journalctl -u pveproxy", "Reload failed");
        n2.run("cp /root/corosync.conf /etc/corosync; systemctl start corosync");
        n2.await("cat /etc/pve/without-api", "^missed");
        assertThat(n2.run(PROCESS)).isEqualTo(process);
    }

    @Test
    default void aUnitThatIsStillStartingCanBeStopped() {
        var n2 = site().node(2);
        try {
            n2.run("systemctl restart pve-cluster; systemctl stop corosync pveproxy");
            assertThat(n2.run("ss -Hltn 'sport = :8006'")).isEmpty();
            n2.await("quorate doctor", "if the ring was stopped, run 'systemctl restart corosync'");
        } finally {
            n2.run("systemctl start corosync pveproxy");
        }
        n2.run("pvesh get /version");
    }
}
