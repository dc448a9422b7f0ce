package org.quorate.quorum.votequorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ring.RingId;
import org.quorate.spi.engine.EngineContext;

class DeviceLeaseTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final FakeRing ring = new FakeRing();
    private final VotequorumEngine engine;
    private final BundleDeviceVotes votes;
    private final RingId id;

    DeviceLeaseTest(@TempDir Path directory) throws Exception {
        var quorum = "provider: corosync_votequorum\ndevice {\nmodel: disk\nvotes: 1\ndisk {\nlabel: q\n}\n}";
        engine = new VotequorumEngine(Nodes.configuration(1, 2, quorum), Nodes.home(directory));
        ring.attach(1, engine);
        id = ring.form();
        votes = new BundleDeviceVotes(engine);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private void lease(long nanos) throws Exception {
        var call = new FutureTask<>(() -> votes.lease(id, System.nanoTime() + nanos));
        Thread.startVirtualThread(call);
        ring.runTask();
        assertThat(call.get()).isTrue();
    }

    @Test
    void onlyTheLastLeaseExpiresTheVote() throws Exception {
        lease(HOUR);
        lease(HOUR);
        ring.scheduled.getFirst().task().run();
        assertThat(engine.status().quorate()).isTrue();
        ring.scheduled.getLast().task().run();
        assertThat(engine.status().quorate()).isFalse();
    }

    @Test
    void aLeaseThatArrivesLateDoesNotCount() throws Exception {
        lease(-1);
        assertThat(engine.status().quorate()).isFalse();
    }

    @Test
    void readersSeeTheExpiryBeforeTheRingThreadRuns() throws Exception {
        lease(HOUR);
        var expired = new DeviceLease();
        expired.grant(OptionalLong.of(System.nanoTime() - 1), stalledRing(), () -> {});
        var status = expired.current(engine.status());
        assertThat(status.quorate()).isFalse();
        assertThat(status.totalVotes()).isOne();
    }

    @Test
    void anUnusedClientDoesNotWithdrawTheVote() throws Exception {
        lease(HOUR);
        new BundleDeviceVotes(engine).leave();
        lease(HOUR); // would time out if the withdrawal were ahead of it in the queue
        assertThat(engine.status().quorate()).isTrue();
    }

    private static EngineContext stalledRing() {
        return (EngineContext) Proxy.newProxyInstance(
                EngineContext.class.getClassLoader(), new Class<?>[] {EngineContext.class}, (_, _, _) -> null);
    }
}
