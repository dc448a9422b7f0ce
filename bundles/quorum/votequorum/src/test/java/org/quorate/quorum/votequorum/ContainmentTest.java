package org.quorate.quorum.votequorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.quorum.votequorum.FaultyPlugins.fault;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.votequorum.FaultyPlugins.Bug;
import org.quorate.spi.quorum.Abstention;
import org.quorate.spi.quorum.DeviceVotes.Opinion;
import org.quorate.spi.quorum.ImpairedVoters;

/** Faulty plugins do not disturb the vote tally. The test's thread is the ring thread. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ContainmentTest {
    @AutoClose
    private final FaultyPlugins plugins = new FaultyPlugins();

    private final FakeRing ring = new FakeRing();
    private final VotequorumEngine engine;
    private final Explainer explainer;

    ContainmentTest(@TempDir Path directory) throws Exception {
        var configuration = Nodes.configuration(1, 1, "provider: corosync_votequorum");
        var memory = new CountMemory();
        engine = new VotequorumEngine(configuration, Nodes.home(directory));
        engine.addListener(memory);
        explainer = new Explainer(configuration, memory, new DeviceReports());
        ring.attach(1, engine);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    @SuppressWarnings("NullAway") // a plugin's mistake
    void theVoteOfADeviceClientThatStopsWithoutLeavingIsWithdrawn(@TempDir Path directory) throws Exception {
        var configuration = Nodes.configuration(
                1,
                2,
                "provider: corosync_votequorum",
                "device {",
                "model: net",
                "votes: 1",
                "net {",
                "host: 127.0.0.1",
                "}",
                "}");
        var counting = new VotequorumEngine(configuration, Nodes.home(directory));
        var alone = new FakeRing();
        alone.attach(1, counting);
        var id = alone.form();
        var votes = new BundleDeviceVotes(counting);
        assertThatThrownBy(() -> votes.say(null, id)).hasMessageContaining("the opinion is null");
        var said = new FutureTask<>(() -> votes.say(Opinion.FOR, id));
        Thread.startVirtualThread(said);
        alone.runTask();
        said.get();
        assertThat(counting.status().quorate()).isTrue();

        votes.close();
        alone.runTask();
        assertThat(counting.status().quorate()).isFalse();
        assertThat(votes.say(Opinion.FOR, id)).isFalse();
        counting.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "BLOCK"})
    void aFaultyListenerDoesNotStopTheTally(Bug bug) throws Exception {
        var listener = plugins.create(QuorumListener.class, bug);
        engine.addListener(listener);
        ring.form();
        assertThat(explainer.explain(Set.of()).quorate()).isTrue();
        engine.detached();
        assertThat(engine.status().quorate()).isFalse();
        assertThat(fault(listener)).startsWith("QuorumListener.quorumChanged " + bug.description);
        engine.removeListener(listener);
    }

    @ParameterizedTest
    @EnumSource
    void aFaultyAbstentionStillWithholdsTheVotes(Bug bug) throws Exception {
        var abstention = plugins.create(Abstention.class, bug);
        engine.addAbstention(abstention);
        explainer.addAbstention(abstention);
        ring.runTask();
        ring.form();
        assertThat(engine.status().quorate()).isFalse();
        assertThat(explainer.explain(Set.of()).reason()).contains("withholds them and gives no reason");
        assertThat(fault(abstention)).startsWith("Abstention.reason " + bug.description);
        explainer.removeAbstention(abstention);
        engine.removeAbstention(abstention);
        ring.runTask();
        ring.form();
        assertThat(engine.status().quorate()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void theExplanationOmitsAFaultySourceOfImpairments(Bug bug) throws Exception {
        var source = plugins.create(ImpairedVoters.class, bug);
        explainer.addImpairments(source);
        ring.form();
        assertThat(explainer.explain(Set.of()).quorate()).isTrue();
        assertThat(fault(source)).startsWith("ImpairedVoters.impaired " + bug.description);
        explainer.removeImpairments(source);
    }
}
