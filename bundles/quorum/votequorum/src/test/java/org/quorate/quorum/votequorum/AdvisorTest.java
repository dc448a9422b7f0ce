package org.quorate.quorum.votequorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ActiveConfiguration;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumExplanation.Source;
import org.quorate.quorum.advice.Impact;
import org.quorate.spi.quorum.DeviceVotes.Opinion;
import org.quorate.spi.quorum.QuorumDevice.Report;

/** Compares the predictions for node 1 with what its vote tally then does. */
@SuppressWarnings("NullAway.Init")
class AdvisorTest {
    private static final String DEVICE = "device {\nmodel: other\nvotes: 1\n}";

    private final FakeRing ring = new FakeRing();
    private final CountMemory memory = new CountMemory();
    private final DeviceReports devices = new DeviceReports();
    private final List<VotequorumEngine> engines = new ArrayList<>();
    private ActiveConfiguration configuration;
    private Advisor advisor;

    @TempDir
    private Path directory;

    /** Starts all nodes, and then leaves only those with the lowest ids running. */
    private VotequorumEngine start(int nodes, int running, String... options) throws Exception {
        var lines = Stream.concat(Stream.of("provider: corosync_votequorum"), Stream.of(options))
                .toArray(String[]::new);
        for (int id = 1; id <= nodes; id++) {
            engines.add(new VotequorumEngine(
                    Nodes.configuration(id, nodes, lines), Nodes.home(directory.resolve("n" + id))));
            ring.attach(id, engines.getLast());
        }
        engines.getFirst().addListener(memory);
        ring.form();
        for (int id = running + 1; id <= nodes; id++) {
            ring.set(id, engines.get(id - 1), false);
        }
        ring.form();
        configuration = Nodes.configuration(1, nodes, lines);
        advisor = new Advisor(configuration, memory, devices);
        return engines.getFirst();
    }

    @AfterEach
    void stop() {
        engines.forEach(VotequorumEngine::close);
    }

    private interface Request {
        void send() throws Exception;
    }

    /** Sends a request from another thread, and processes it as the ring thread. */
    private void request(Request request) throws Exception {
        var call = new FutureTask<>(() -> {
            request.send();
            return true;
        });
        Thread.startVirtualThread(call);
        ring.runTask();
        call.get();
    }

    private void disk(Optional<Set<Integer>> otherPartition) {
        devices.addDevice(() -> Optional.of(new Report(
                "quorum disk", "/dev/sdb", Optional.empty(), "a reason", otherPartition, List.of("a remedy"))));
    }

    private QuorumExplanation explain() {
        return new Explainer(configuration, memory, devices).explain(Set.of());
    }

    @Test
    void loweringTheExpectedVotesIsExplained() throws Exception {
        var engine = start(3, 1);
        assertThat(advisor.ofExpecting(2).lines()).singleElement().asString().endsWith("stays without quorum.");
        assertThat(advisor.ofExpecting(1))
                .isEqualTo(
                        new Impact(
                                false,
                                List.of(
                                        "With 1 expected vote, this partition needs 1 and has 1, so it becomes quorate.",
                                        "Keep n2, n3 powered off or connected to this partition; otherwise two partitions can be quorate.")));
        request(() -> engine.expectVotes(1));
        assertThat(engine.status().quorate()).isTrue();
    }

    @Test
    void aRefusedActionHasAReasonAndNoImpact() throws Exception {
        start(3, 3);
        assertThat(advisor.ofExpecting(2)).isEqualTo(Impact.refused("expected votes 2: less than the 3 votes present"));
        assertThat(advisor.ofExpecting(9).refusal()).contains("the partition would lose it");
        assertThat(advisor.ofRemoving("n9")).isEqualTo(Impact.refused("unknown node n9; known nodes: n1, n2, n3"));
        assertThat(advisor.ofRemoving("n1").refusal()).contains("cannot remove itself");
    }

    @Test
    void overridingADeviceThatVotesElsewhereIsDangerous() throws Exception {
        start(4, 2, DEVICE);
        disk(Optional.of(Set.of(4, 3)));
        var impact = advisor.ofExpecting(2);
        assertThat(impact.dangerous()).isTrue();
        assertThat(impact.lines().getFirst())
                .startsWith("The quorum disk /dev/sdb votes for another partition (n3, n4)");
        assertThat(advisor.ofSettingVotes().dangerous()).isTrue();
        var explanation = explain();
        assertThat(explanation.reason()).endsWith("; the quorum disk casts no vote: a reason");
        assertThat(explanation.sources()).extracting(Source::name).contains("Quorum disk");
        assertThat(explanation.remedies()).containsExactly("start or connect one of n3, n4", "a remedy");
    }

    @Test
    void aLoneNodeWithoutItsDeviceGetsARemedyThatWorks() throws Exception {
        var engine = start(2, 1, DEVICE);
        disk(Optional.empty());
        var impact = advisor.ofExpecting(1);
        assertThat(impact.dangerous()).isFalse();
        assertThat(impact.lines().getFirst()).endsWith("needs 2 and has 1, so it stays without quorum.");
        request(() -> engine.expectVotes(1));
        assertThat(engine.status().quorate()).isFalse();
        assertThat(explain().remedies().getLast()).startsWith("corosync-quorumtool -v 2, only if");
        request(() -> engine.setVotes(1, 2));
        assertThat(engine.status().quorate()).isTrue();
    }

    @Test
    void aDeviceWithoutABundleIsNamed() throws Exception {
        start(2, 2, DEVICE);
        assertThat(explain().reason()).endsWith("no bundle on this node reports on model other");
    }

    @Test
    void stoppingTheLastSpareNodeIsDangerous() throws Exception {
        start(3, 2);
        assertThat(advisor.ofStopping().dangerous()).isTrue();
        assertThat(new StopWarning(advisor).get())
                .startsWith("Stopping n1 ends the quorum: n2 would have 1 vote of the 2 needed.");
    }

    @Test
    void stoppingTheLastMemberIsDangerous() throws Exception {
        var engine = start(2, 1);
        request(() -> engine.expectVotes(1));
        assertThat(advisor.ofStopping())
                .isEqualTo(new Impact(
                        true,
                        List.of(
                                "Stopping n1 ends the quorum: it is the last member.",
                                "After its restart, it may have no quorum until it meets n2.")));
    }

    @Test
    void aQuorumDiskPreventsARemoval() throws Exception {
        start(2, 2, "device {\nmodel: disk\nvotes: 1\ndisk {\ndevice: /dev/shared\n}\n}");
        assertThat(advisor.ofRemoving("n2").refusal()).contains("pvecm qdisk remove");
    }

    @Test
    void stoppingIsHarmlessWithASpareNode() throws Exception {
        start(3, 3);
        assertThat(advisor.ofStopping()).isEqualTo(Impact.NONE);
        assertThat(advisor.ofRemoving("n2")).isEqualTo(Impact.NONE);
    }

    @Test
    void aVotingDeviceCountsAsASpareNode() throws Exception {
        var engine = start(2, 2, DEVICE);
        assertThat(advisor.ofStopping().dangerous()).isTrue();
        request(() -> engine.say(Opinion.FOR, engine.status().ring()));
        assertThat(advisor.ofStopping()).isEqualTo(Impact.NONE);
    }

    @Test
    void theFailureOfTheDeviceIsPredicted() throws Exception {
        var engine = start(2, 1, DEVICE);
        request(() ->
                new BundleDeviceVotes(engine).say(Opinion.FOR, engine.status().ring()));
        assertThat(explain().quorate()).isTrue();
        var without = new Explainer(configuration, memory, devices).explain(Set.of(Reasoning.DEVICE));
        assertThat(without.quorate()).isFalse();
        assertThat(without.sources())
                .filteredOn(Source::counted)
                .extracting(Source::name)
                .containsExactly("n1");
        assertThat(without.remedies().getLast()).startsWith("corosync-quorumtool -v 2");
    }

    @Test
    void anIdleDeviceClientCannotWithdrawTheVoteOfAnother() throws Exception {
        var engine = start(2, 1, DEVICE);
        request(() ->
                new BundleDeviceVotes(engine).say(Opinion.FOR, engine.status().ring()));
        new BundleDeviceVotes(engine).leave();
        request(() -> engine.expectVotes(3)); // a withdrawal would be queued before this request
        assertThat(engine.status().quorate()).isTrue();
    }

    @Test
    void removingARunningNodeWhileAnotherIsOffIsDangerous() throws Exception {
        start(3, 2);
        assertThat(advisor.ofRemoving("n3")).isEqualTo(Impact.NONE);
        assertThat(advisor.ofRemoving("n2").lines())
                .startsWith("Removing n2 ends the quorum: n1 would have 1 vote of the 2 needed.")
                .endsWith("To avoid that, start n3 first, or run 'pvecm expected 1' afterwards.");
    }
}
