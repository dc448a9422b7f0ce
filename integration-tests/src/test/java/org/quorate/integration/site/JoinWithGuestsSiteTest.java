package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standalone n3 joins the site with a writing VM, again and again, and is killed at another step each time. */
@Tag("system")
@Tag("safety")
class JoinWithGuestsSiteTest extends OnSite {
    private static final String STAGED = "/var/lib/quorate/state/guest-import";
    private static final String PROCESS = "cat /var/lib/quorate/run/qemu/100/pid";

    /** Each condition becomes true at one step: the checks, the invitation, the staging, the backup, the membership and the import. */
    private static final List<String> STEPS = List.of(
            "-e " + STAGED + "-target",
            "-e /etc/corosync/joining",
            "-e " + STAGED,
            "-e /etc/corosync/before-joining",
            "-e /etc/corosync/corosync.conf",
            "-e " + STAGED + " && -e /etc/corosync/corosync.conf && -e /etc/pve/qemu-server/100.conf");

    @Test
    void theGuestKeepsWritingWhereverTheJoinIsKilled() {
        separate();
        n3.run("""
                mkdir -p /srv/own /etc/pve/firewall
                pvesm add dir own --path /srv/own --content images
                pveum user add joe@pve""");
        var guest = site.guest(100).storage("own").set("onboot", "1").startOn(n3);
        n3.run("""
                printf '[RULES]\\nIN DROP -p tcp -dport 9\\n' >/etc/pve/firewall/100.fw
                pvesh create /pools --poolid web
                pvesh set /pools/web --vms 100""");

        long written = guest.awaitProgress().writes();
        interruptJoin("-e /etc/corosync/corosync.conf", "STOP");
        n3.cutPower();
        n3.boot();
        var status = guest.awaitProgress(); // no command was repeated, and onboot has started the guest
        assertThat(status.found()).isGreaterThanOrEqualTo(written);
        assertThat(status.messages()).isEmpty();
        assertJoined();

        var process = n3.run(PROCESS);
        for (var step : STEPS.reversed()) {
            separate();
            interruptJoin(step, "KILL");
            n3.await("quorate shell -c node:state", "tree=synced");
            n3.run(join());
            assertJoined();
            assertThat(n3.run(PROCESS)).isEqualTo(process);
            assertThat(guest.awaitProgress().messages()).isEmpty();
        }
    }

    /** Returns the command, with a new token. */
    private String join() {
        var invitation = n1.run("pvecm token").lines().toList().getLast().split(" add ", 2)[1];
        return "pvecm add " + invitation + " --link0 10.10.10.3 --link1 10.10.20.3 --keep-guests";
    }

    /** Signals the command and the node as soon as a condition holds. A slow disk makes each step last long enough. */
    private void interruptJoin(String condition, String signal) {
        var command = join();
        n3.faults().slowFsync(Duration.ofMillis(100));
        n3.run("""
                node=$(systemctl show --value --property MainPID quorate)
                %s >join.log 2>&1 &
                until [[ %s ]]; do kill -0 $! || { cat join.log; exit 1; }; sleep 0.02; done
                kill -%s $node $!
                """.formatted(command, condition, signal));
        n3.faults().heal();
    }

    private void assertJoined() {
        site.awaitHealthy();
        assertThat(n1.run("cd /etc/pve; cat storage.cfg user.cfg firewall/100.fw nodes/n3/qemu-server/100.conf"))
                .contains("dir: own", "nodes n3", "pool:web::100:", "-dport 9", "own:100/")
                .doesNotContain("joe");
        assertThat(n3.run("test ! -e " + STAGED + "; qm status 100")).contains("status: running");
    }

    /** Makes n3 standalone, and removes what it has brought from the cluster. */
    private void separate() {
        n3.run("pvecm leave --keep-guests");
        n1.awaitVotes(2);
        n1.run("""
                cd /etc/pve
                rm -rf nodes/n3 firewall/100.fw qemu-layout/100
                cp /opt/site/storage.cfg storage.cfg
                [ ! -e user.cfg ] || sed -i /^pool:/d user.cfg""");
    }
}
