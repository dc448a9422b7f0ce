package org.quorate.quorum.votes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes apply a change of the quorum device one after another, and rings can form in between. */
class DeviceChangeTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @ParameterizedTest
    @CsvSource({
        "device_votes 2, '', 3, 2",
        "device_votes 1, '', 3, 2",
        "device_votes 2, device_votes 1, 4, 3",
        "device_votes 1, device_votes 2, 5, 3",
        "'', device_votes 2, 5, 3"
    })
    void allNodesEndWithTheConfiguredVotesInAnyOrder(String before, String after, int expected, int quorum)
            throws UnusableRulesException {
        for (int seed = 0; seed < 500; seed++) {
            var votes = new SimulatedVotes(seed);
            votes.start(Transcript.configuration("A B C;" + before).values());
            votes.device(NODES, vote(before));
            var steps = new ArrayList<Runnable>();
            Transcript.configuration("A B C;" + after).forEach((node, rules) -> {
                steps.add(() -> votes.change(rules));
                steps.add(() -> votes.device(List.of(node), vote(after)));
                steps.add(() -> votes.formAgain(node));
            });
            Collections.shuffle(steps, new Random(seed));
            steps.forEach(Runnable::run);
            for (int node : NODES) {
                assertThat(votes.count(node))
                        .as("node %d with seed %d", node, seed)
                        .extracting(VoteCount::expectedVotes, VoteCount::highestExpected, VoteCount::quorum)
                        .containsExactly(expected, expected, quorum);
            }
        }
    }

    private static DeviceVote vote(String options) {
        return options.isEmpty() ? DeviceVote.ABSENT : DeviceVote.FOR;
    }
}
