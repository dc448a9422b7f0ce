package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;
import static org.quorate.integration.site.Network.MANAGEMENT;

import org.junit.jupiter.api.Test;

/** Switches on a copy of n2, with its node ID, key, addresses and state. */
interface CloneCases {
    String RING = "pvecm status | grep 'Ring ID'";
    String PROBLEM = "another machine runs as n2";

    Site site();

    @Test
    default void aCloneStaysOutAndTheRingDoesNotChange() {
        var n1 = site().node(1);
        var n2 = site().node(2);
        var ring = n1.run(RING);
        var clone = site().cloneOf(n2);
        clone.boot();
        n1.await("quorate doctor || true; " + RING, PROBLEM + "|Ring ID(?!\\Q" + ring.substring(7) + "\\E)");
        assertThat(n1.run(RING)).isEqualTo(ring);
        assertThatAllNameTheClone(clone);

        // Other programs of the clone divert the traffic on all networks, while the original writes.
        var writer = n2.start("until [ -e /share/diverted ]; do date +%N >/etc/pve/original; done; rm /share/diverted");
        clone.run("""
                for round in $(seq 10); do
                    ip neighbour flush all
                    for peer in {192.168.15,10.10.10,10.10.20}.{1,3}; do ping -q -c 2 -i 0.5 -W 0.1 $peer >/dev/null & done
                    wait
                done
                touch /share/diverted""");
        writer.output();
        site().awaitHealthy();
        assertThat(n1.run(RING)).isEqualTo(ring);

        // The clone does not use the original's absence, and the original's restart is not taken for a clone.
        n2.cutPower();
        n1.awaitVotes(2);
        assertThatItIsOut(clone);
        n2.boot();
        site().awaitHealthy();
        assertThatItIsOut(clone);

        site().remove(clone);
        n2.await("pvecm explain", "^(?!.*" + PROBLEM + ")");
    }

    @Test
    default void aCloneThatIsConnectedAfterItsBootGivesWay() {
        var clone = site().cloneOf(site().node(2));
        clone.faults().cut(LINK0, LINK1, MANAGEMENT);
        clone.boot();
        clone.await("pvecm status", "Nodes: +1\n");
        var ring = site().node(1).run(RING);
        clone.faults().restore(LINK0, LINK1, MANAGEMENT);
        site().node(1)
                .await("quorate doctor || true; " + RING, PROBLEM + "|Ring ID(?!\\Q" + ring.substring(7) + "\\E)");
        assertThatAllNameTheClone(clone);
        assertThat(site().node(1).run(RING)).isEqualTo(ring);
    }

    private void assertThatAllNameTheClone(Node clone) {
        var n2 = site().node(2);
        var hardware = clone.run("cat /sys/class/net/eth1/address").strip();
        n2.await("pvecm explain", PROBLEM + ".*" + hardware + ".*switch");
        assertThat(n2.run("journalctl -b -u quorate")).contains(PROBLEM);
        site().node(1).await("quorate doctor || true", PROBLEM + ".*" + hardware);
        assertThatItIsOut(clone);
        site().awaitHealthy();
    }

    private static void assertThatItIsOut(Node clone) {
        clone.await("pvecm explain", PROBLEM + ".*this machine stays out");
        assertThat(clone.attempt("pvecm status").output()).doesNotContainPattern("Quorate: +Yes");
        assertThat(clone.attempt("pvecm expected 1; echo clone >/etc/pve/clone").exitCode())
                .isNotZero();
    }
}
