package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;

/** Starts a site whose second node has references of every kind, and a writing VM under HA. Each test continues with the names of the previous one. */
abstract class OnRenamedSite extends OnSite {
    static final String RECORD = "/etc/pve/priv/plugin-state/node-rename";
    static final String CONFIGURED = "grep -q \"name: $new$\" /etc/pve/corosync.conf";
    private static final int STOPPED_GUESTS = 500;

    @SuppressWarnings("NullAway.Init")
    static Guest guest;

    static String name = "n2";
    private static String process = "";

    @BeforeAll
    static void createReferences() {
        name = "n2";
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

    /** Kills the coordinator and the renamed node together when a condition holds, so the cluster also loses its quorum. */
    void killAt(String next, Duration fenceDelay, Node observer, String condition) {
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

    void assertRenamed(String next) {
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

    void assertUndisturbed() {
        assertThat(guest.awaitProgress().messages()).isEmpty();
        assertThat(process()).isEqualTo(process);
        assertThat(n1.run("ls /etc/pve/ha; quorate timeline")).doesNotContain("fenced", "was paused");
    }
}
