package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a node with old files neither starts a guest nor undoes later changes, although the QDevice votes for it. */
@Tag("system")
@Tag("safety")
class OldCopyTest extends OnTwoNodeSite implements SlowDiskCases {
    /** Creates a guest on shared storage that needs no system, because only its process matters. */
    private static void createGuest(Node node, int id) {
        node.run("qm create %d --memory 64 --kvm 0 --scsi0 shared:0.01 --onboot 1".formatted(id));
    }

    private static void takeOver(Node node, Node from, int id) {
        node.run(
                "mkdir -p /etc/pve/nodes/%1$s/qemu-server; mv /etc/pve/nodes/%2$s/qemu-server/%3$d.conf /etc/pve/nodes/%1$s/qemu-server/"
                        .formatted(node, from, id));
    }

    private static void awaitWritableAlone(Node node) {
        node.await("quorate shell -c tree:status", "Writable: +yes\nMembers: +" + node.id() + "\n");
    }

    private static boolean hasProcess(Node node, int id) {
        return node.attempt("pgrep -f 'guest=v[m]%d'".formatted(id)).exitCode() == 0;
    }

    @Test
    void aNodeThatBootsFirstWithOldFilesStartsNoGuest() {
        createGuest(n1, 200);
        n1.run("qm start 200");
        n1.cutPower();
        awaitWritableAlone(n2);
        takeOver(n2, n1, 200);
        // n2 has the newest files. The only warning is that nothing has fenced n1, which ran the guest.
        assertThat(n2.run("qm start 200").lines().filter(line -> line.contains("WARN")))
                .singleElement()
                .asString()
                .startsWith("WARN: node n1 used shared:200/vm-200-disk-0.raw when it went offline.");
        n2.cutPower();

        n1.boot();
        n1.await("quorate doctor", "onboot guests wait: n2 may have newer files");
        n1.awaitVotes(2);
        assertThat(n1.run("qm status 200")).contains("stopped");

        n2.boot();
        n2.await("qm status 200", "running");
        assertThat(hasProcess(n2, 200)).isTrue();
        assertThat(hasProcess(n1, 200)).isFalse();
        n2.run("qm stop 200; qm destroy 200");
    }

    @Test
    void theLastSurvivorStartsAloneAndAGuestOnTheWrongNodeIsPaused() {
        createGuest(n1, 201);
        n1.cutPower();
        awaitWritableAlone(n2);
        takeOver(n2, n1, 201);
        n2.cutPower();
        n2.boot();
        n2.await("qm status 201", "running");
        n2.run("qm stop 201; qm set 201 --onboot 0");
        n2.cutPower();

        n1.boot();
        awaitWritableAlone(n1);
        assertThat(n1.run("qm start 201")).contains("WARN: n2 may have newer files");
        n2.boot();
        n1.await("journalctl -b -u quorate", "VM 201 was paused, because it belongs to node n2");
        n1.run("qm stop 201");
        n2.run("qm destroy 201");
    }

    @Test
    void aRestoredNodeDoesNotBringBackWhatWasDeleted() {
        n2.run("systemctl stop quorate");
        awaitWritableAlone(n1);
        n1.run("pveum user add former@pve; pveum acl modify / --users former@pve --roles Administrator");
        n1.run("qm create 202 --memory 64");
        n1.run("systemctl stop quorate; cp -a /var/lib/quorate /root/image; systemctl start quorate");
        n2.run("systemctl start quorate");
        site.awaitHealthy();
        n2.run("pveum user delete former@pve");
        n1.run("qm destroy 202");

        n1.run(
                "systemctl stop quorate; cd /var/lib/quorate; rm -r db state; mv /root/image/{db,state} .; rm -r /root/image");
        n1.run("systemctl start quorate");
        site.awaitHealthy();
        n1.await("quorate shell -c tree:status", "Phase: +synced\n.*Writable: +yes\nMembers: +1 2\n");
        assertThat(n1.run("quorate shell -c tree:sync; cat /etc/pve/user.cfg; ls /etc/pve/nodes/n1/qemu-server"))
                .doesNotContain("former", "202.conf");
    }
}
