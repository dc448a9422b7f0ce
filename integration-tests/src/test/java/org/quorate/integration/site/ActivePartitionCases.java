package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;
import static org.quorate.integration.site.Network.MANAGEMENT;

import org.junit.jupiter.api.Test;

/** Checks that the QDevice's vote stays with the node that has it, although the other node has the lower ID. */
interface ActivePartitionCases {
    /** Prints the server's last decision for each connected node, such as {@code 1: ACK}. */
    String VOTES = "corosync-qnetd-tool -l | awk '/Node ID/ {node = $3} /Vote:/ {print node, $NF}' | tr -d '()' | sort";

    Site site();

    @Test
    default void aNodeThatBootsWithoutItsLinksLeavesTheVoteToTheRunningNode() {
        var n1 = site().node(1);
        var n2 = site().node(2);
        n1.powerOff();
        n2.await("pvecm status", "Nodes: +1\n.*Quorate: +Yes");
        n1.faults().cut(LINK0, LINK1);
        n1.boot();
        assertThatOnlyN2HasTheVote();

        // The server forgets the active partition, and votes for the first node that connects.
        site().qnetdHost().run("systemctl restart corosync-qnetd");
        assertThatOnlyN2HasTheVote();
        site().qnetdHost().cutPower();
        site().qnetdHost().boot();
        assertThatOnlyN2HasTheVote();

        // To the server, a lost connection is a failure of n2. The vote then moves once, and does not return.
        n2.faults().cut(MANAGEMENT);
        site().qnetdHost().await(VOTES, "^1: ACK\n$");
        assertThat(n2.attempt("pvecm status").output()).containsPattern("Quorate: +No");
        n2.faults().restore(MANAGEMENT);
        site().qnetdHost().await(VOTES, "^1: ACK\n2: NACK\n");
    }

    private void assertThatOnlyN2HasTheVote() {
        site().qnetdHost().await(VOTES, "^(1: ACK\n2: NACK|1: NACK\n2: ACK)\n");
        assertThat(site().qnetdHost().run(VOTES)).isEqualTo("1: NACK\n2: ACK\n");
        site().node(2).awaitVotes(2);
        site().node(2).await("echo written >/etc/pve/survivor; cat /etc/pve/survivor", "^written");
        assertThat(site().node(1).attempt("pvecm status").output()).containsPattern("Quorate: +No");
    }
}
