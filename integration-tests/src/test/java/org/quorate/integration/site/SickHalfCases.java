package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;

import org.junit.jupiter.api.Test;

/** Checks that the healthy one of two nodes gets the QDevice's vote, whichever has the lower ID. */
interface SickHalfCases {
    Site site();

    @Test
    default void aNodeThatDropsLargePacketsLeavesTheVoteToItsPeer() {
        assertThatOnlyTheHealthyNodeContinues(1, 2);
        assertThatOnlyTheHealthyNodeContinues(2, 1);
    }

    private void assertThatOnlyTheHealthyNodeContinues(int healthyId, int sickId) {
        var healthy = site().node(healthyId);
        var sick = site().node(sickId);
        var problem = "n" + sickId + " is quarantined: large packets to or from it are lost";
        sick.faults().dropAbove(300, LINK0, LINK1);

        healthy.await("seq 500 >/etc/pve/large && echo written", "^written");
        assertThat(site().qnetdHost().run(ActivePartitionCases.VOTES)).isEqualTo(healthyId + ": ACK\n");
        assertThat(healthy.run("pvecm explain")).contains(problem);
        healthy.await("quorate doctor", problem); // the checks run every 2 s
        healthy.await("journalctl -u quorate", problem);
        sick.await("pvecm explain || true", "^(?!.*pvecm expected)Not quorate.*" + problem);

        sick.faults().heal();
        sick.awaitVotes(3);
        healthy.awaitVotes(3);
        sick.await("tail -n 1 /etc/pve/large && rm /etc/pve/large", "^500");
    }
}
