package org.quorate.integration.corosync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.integration.nodes.Await;

/**
 * A corosync node and a Quorate node in one partition count alike, whatever is configured, asked for, cut off and connected again.
 * {@code -Dquorate.long=true}: 210 situations instead of a few.
 */
@Tag("system")
class GeneratedQuorumTest {
    private static final int NODES = 4;
    private static final int OURS = 2;
    private static final int REAL = 1;
    private static final int MOST_VOTES = 3;
    private static final int SITUATIONS = Boolean.getBoolean("quorate.long") ? 35 : 1;
    private static final String TOTEM = "transport: udpu\n  token_coefficient: 0";

    @TempDir
    Path folder;

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<String> done = new ArrayList<>();
    private boolean even;

    @FunctionalInterface
    private interface Step {
        void in(MixedCluster cluster) throws IOException;
    }

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "wait_for_all: 1",
                "auto_tie_breaker: 1",
                "auto_tie_breaker: 1\n  auto_tie_breaker_node: highest",
                "last_man_standing: 1\n  last_man_standing_window: 1000",
                "allow_downscale: 1"
            })
    void bothCountAlike(String rules) throws Exception {
        try (var cluster = new MixedCluster(folder, NODES, OURS)) {
            cluster.configure(cluster.configuration().withTotem(TOTEM, 1).withQuorum(rules));
            cluster.whole();
            even = rules.contains("auto_tie_breaker");
            var steps = new ArrayList<Step>(List.of(this::split, this::split));
            if (!rules.contains("last_man_standing")) {
                steps.add(this::revote); // it wants one vote of each node
            }
            if (!rules.contains("allow_downscale")) {
                steps.add(this::expect); // ours lets an operator take it back
            }
            for (int i = 0; i < SITUATIONS; i++) {
                steps.get(random.nextInt(steps.size())).in(cluster);
                awaitSame(cluster);
            }
        }
    }

    /**
     * One node gets other votes, in a file that all read while they run. If several do at once, corosync nodes do not agree among
     * themselves what is expected: each takes its own votes before it hears of the others'. With a tie breaker the number stays even,
     * as an odd one puts theirs off for good.
     */
    private void revote(MixedCluster cluster) throws IOException {
        cluster.network().heal();
        cluster.awaitRing(NODES);
        var before = cluster.configuration();
        var votes = new ArrayList<>(before.votes());
        votes.set(random.nextInt(NODES), random.nextInt(MOST_VOTES + 1));
        int sum = votes.stream().mapToInt(Integer::intValue).sum();
        if (votes.equals(before.votes()) || sum == 0 || even && sum % 2 != 0) {
            return;
        }
        done.add("votes " + votes);
        cluster.configure(before.withVotes(votes).withVersion(before.version() + 1));
        cluster.real(0).ask("corosync-cfgtool", "-R");
        Await.until(done + " is in use", () -> votes(cluster.real(0).quorum()).equals(votes));
    }

    private static List<Integer> votes(String status) {
        return status.lines()
                .map(String::strip)
                .filter(line -> line.matches("\\d+ +\\d+ .*"))
                .map(line -> Integer.valueOf(line.split(" +")[1]))
                .toList();
    }

    /** An operator wants other expected votes, and may not get them. Of an odd number theirs takes the lesser part for a half. */
    private void expect(MixedCluster cluster) {
        int wanted = 1 + random.nextInt(NODES * 2);
        int expected = even ? wanted + wanted % 2 : wanted;
        var answer = cluster.real(0).ask("corosync-quorumtool", "-e", Integer.toString(expected));
        done.add("expected " + expected + (answer.exitCode() == 0 ? "" : " is refused"));
    }

    /** The corosync node and ours stay together, with some of the others or none. */
    private void split(MixedCluster cluster) {
        var gone = IntStream.rangeClosed(1, NODES)
                .filter(node -> node != OURS && node != REAL && random.nextBoolean())
                .boxed()
                .toList();
        done.add("without " + gone);
        cluster.network().heal();
        for (int out : gone) {
            for (int other = 1; other <= NODES; other++) {
                if (!gone.contains(other)) {
                    cluster.network().cut(out, other);
                }
            }
        }
        Await.until(done + " is a ring", () -> cluster.real(0).sees(NODES - gone.size()));
    }

    private void awaitSame(MixedCluster cluster) {
        var last = new String[2];
        try {
            Await.until("both count alike", () -> {
                last[0] = count(cluster.real(0).quorum());
                last[1] = count(cluster.ours().ask("corosync-quorumtool", "-s").output());
                return last[0].equals(last[1]);
            });
        } catch (AssertionError e) {
            throw new AssertionError(done + "\ncorosync:\n" + last[0] + "\nours:\n" + last[1], e);
        }
    }

    /** Without what is each node's own. */
    private static String count(String status) {
        return status.lines()
                .filter(line -> Stream.of("Date:", "Node ID:").noneMatch(line::startsWith))
                .map(line -> line.replace(" (local)", ""))
                .collect(Collectors.joining("\n"));
    }
}
