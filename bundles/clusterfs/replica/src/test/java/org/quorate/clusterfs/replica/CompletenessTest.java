package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Of five nodes with one vote each, the first has forgotten something. */
class CompletenessTest {
    @Test
    void aCopyAtTheStoredVersionIsComplete() {
        assertThat(new Completeness(0, 0).isComplete()).isTrue();
        assertThat(new Completeness(7, 7).isComplete()).isTrue();
        assertThat(new Completeness(7, 6).isComplete()).isFalse();
    }

    @Test
    void noMajorityWasWithoutThreeOfTheFourOthers() {
        assertThat(knowAll(five(), 1, 2, 3)).isFalse();
        assertThat(knowAll(five(), 1, 2, 3, 4)).isTrue();
    }

    @Test
    void thoseWhoHaveForgottenThemselvesDoNotCount() {
        assertThat(knowAll(five(4), 1, 2, 3, 4)).isFalse();
    }

    @Test
    void ifNobodyIsMissingThereIsNothingMoreToBeHad() {
        assertThat(knowAll(five(2, 3, 4, 5), 1, 2, 3, 4, 5)).isTrue();
    }

    @Test
    void theOtherOfTwoKnowsAll() {
        assertThat(knowAll(votes(2), 1)).isFalse();
        assertThat(knowAll(votes(2), 1, 2)).isTrue();
    }

    private static boolean knowAll(RingVotes votes, int... nodes) {
        List<Member> members =
                IntStream.of(nodes).mapToObj(id -> new Member(id, 100 + id)).toList();
        return votes.knowAllWithout(1, members);
    }

    private static RingVotes five(Integer... forgetful) {
        return votes(5, forgetful);
    }

    private static RingVotes votes(int nodes, Integer... forgetful) {
        Map<Integer, Integer> configured =
                IntStream.rangeClosed(1, nodes).boxed().collect(Collectors.toMap(id -> id, _ -> 1));
        var cast = new HashMap<>(configured);
        cast.put(1, 0);
        Stream.of(forgetful).forEach(id -> cast.put(id, 0));
        return new RingVotes(false, 8, configured, cast, 0);
    }
}
