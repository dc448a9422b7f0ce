package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RingVotesTest {
    private static final Map<Integer, Integer> THREE = Map.of(1, 1, 2, 1, 3, 1);
    private static final List<Member> TWO_AND_THREE = List.of(new Member(2, 7), new Member(3, 7));

    @Test
    void spareVotesNeedNoTree() {
        var votes = new RingVotes(true, 8, THREE, THREE, 1);
        assertThat(votes.neededBeside(TWO_AND_THREE)).isEmpty();
        assertThat(votes.neededBeside(List.of(new Member(2, 7)))).containsExactly(1, 3);
    }

    @Test
    void aMemberThatAbstainsDoesNotStandInForANodeThatVotes() {
        var votes = new RingVotes(true, 8, THREE, Map.of(1, 1, 2, 1, 3, 0), 0);
        assertThat(votes.neededBeside(TWO_AND_THREE)).containsExactly(1);
    }

    /** As by a tie breaker, with fewer votes than a quorum. */
    @Test
    void noNodeIsMissingIfAllVotersAreMembers() {
        var votes = new RingVotes(true, 8, THREE, Map.of(1, 0, 2, 1, 3, 1), -1);
        assertThat(votes.neededBeside(TWO_AND_THREE)).isEmpty();
    }
}
